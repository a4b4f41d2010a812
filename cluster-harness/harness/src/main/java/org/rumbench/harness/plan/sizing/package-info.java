/// Derived values: the records, memory, threads and turns that a point needs.
///
/// It must not know the catalogue of keys, the checks, or the order in which the planner applies its rules.
@NullMarked
package org.rumbench.harness.plan.sizing;

import org.jspecify.annotations.NullMarked;
