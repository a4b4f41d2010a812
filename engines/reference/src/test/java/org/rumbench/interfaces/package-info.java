/// The benchmark of the interfaces that users call, each beside its peer. It is no test: Maven only compiles it, and
/// `results/published/time-interfaces` runs it against the libraries of any checkout. So it may use only the API and
/// the commands that the manual shows.
@NullMarked
package org.rumbench.interfaces;

import org.jspecify.annotations.NullMarked;
