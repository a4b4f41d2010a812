/// Membership changes on one node: its stored view, the vote on the next one, and its part in a move.
/// 
/// It reaches peers and records through [org.rumbench.cluster.change.ChangeHost], never a connection or an engine.
@NullMarked
package org.rumbench.cluster.change;

import org.jspecify.annotations.NullMarked;
