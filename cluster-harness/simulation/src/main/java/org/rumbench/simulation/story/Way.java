package org.rumbench.simulation.story;

/// How a request is to be made, as far as it was typed: `via 2 after ([0,2],[1,1])`.
///
/// @param via   the node that coordinates it; -1 for any
/// @param after the clock that a get has shown, for a put that replaces what that get found; empty for none
/// @param ttlMillis the TTL of a put; 0 for none
record Way(int via, String after, long ttlMillis) {
  static final Way ANY = new Way(-1, "", 0);
}
