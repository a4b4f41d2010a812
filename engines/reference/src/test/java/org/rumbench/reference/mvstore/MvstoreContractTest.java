package org.rumbench.reference.mvstore;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.rumbench.engine.EngineFactory;
import org.rumbench.testkit.OutsideEngineContract;

@EnabledIfSystemProperty(named = "os.name", matches = "Linux")
@Tag("deep")
class MvstoreContractTest extends OutsideEngineContract {
  @Override
  public EngineFactory factory() {
    return new MvstoreFactory();
  }
}
