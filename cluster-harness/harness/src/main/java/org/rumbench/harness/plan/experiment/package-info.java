/// The experiment file, read from YAML with the line of each value.
///
/// It must not know the catalogue of keys, or derive any value.
@NullMarked
package org.rumbench.harness.plan.experiment;

import org.jspecify.annotations.NullMarked;
