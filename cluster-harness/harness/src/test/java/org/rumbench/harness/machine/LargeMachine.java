package org.rumbench.harness.machine;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Has a test plan for 24,000 MiB of memory, whatever the host has. Processes that the test starts see the host.
public final class LargeMachine implements BeforeEachCallback, AfterEachCallback {
  private static final int MEMORY_MIB = 24_000;

  private @Nullable String before;

  @Override
  public void beforeEach(ExtensionContext context) {
    before = System.setProperty(Machine.MEMORY_MIB_PROPERTY, Integer.toString(MEMORY_MIB));
  }

  @Override
  public void afterEach(ExtensionContext context) {
    if (before == null) {
      System.clearProperty(Machine.MEMORY_MIB_PROPERTY);
    } else {
      System.setProperty(Machine.MEMORY_MIB_PROPERTY, before);
    }
  }
}
