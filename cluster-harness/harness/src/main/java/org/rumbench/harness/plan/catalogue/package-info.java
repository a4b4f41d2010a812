/// All keys together: which exist, how a given text is checked, and which of two values wins. It declares the
/// keys that other layers read only by name.
///
/// It must not know the checks of a plan, or the planner.
@NullMarked
package org.rumbench.harness.plan.catalogue;

import org.jspecify.annotations.NullMarked;
