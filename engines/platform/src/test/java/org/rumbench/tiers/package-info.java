/// Selects the tests of a build by their measured times in `.mvn/test-times.tsv`; see `docs/internals/testing.md`.
/// JUnit finds [TierFilter] and [TimeRecorder] as services. Without the properties of our POM they do nothing.
@NullMarked
package org.rumbench.tiers;

import org.jspecify.annotations.NullMarked;
