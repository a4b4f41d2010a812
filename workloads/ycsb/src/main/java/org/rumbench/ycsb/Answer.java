package org.rumbench.ycsb;

import java.util.List;
import org.agrona.DirectBuffer;
import site.ycsb.Status;

/// What a [Store] says to one request. Immutable, but for the arrays, which are the receiver's.
///
/// @param status how it ended, in YCSB's terms
/// @param values the value that a read found, or those of a scan in the order of their keys
/// @param cause  one line on what went wrong; empty if nothing did
record Answer(Status status, List<byte[]> values, String cause) {
  /// No answer in time. YCSB has no name for it, and it is neither a success nor a plain failure.
  static final Status TIMED_OUT = new Status("TIMED_OUT", "Timed out; a write may still take effect.");

  /// A write that is done.
  static final Answer DONE = new Answer(Status.OK, List.of(), "");

  /// A read without a record.
  static final Answer NOT_FOUND = new Answer(Status.NOT_FOUND, List.of(), "");

  /// What was found.
  static Answer found(List<byte[]> values) {
    return new Answer(Status.OK, values, "");
  }

  /// A value of the store's buffer, to keep.
  static byte[] value(DirectBuffer buffer, int offset, int length) {
    byte[] value = new byte[length];
    buffer.getBytes(offset, value);
    return value;
  }

  /// Anything else.
  static Answer failed(Status status, String cause) {
    return new Answer(status, List.of(), cause);
  }

  /// A failure of the store; a write may have taken effect.
  static Answer failed(RuntimeException failure) {
    return failed(Status.ERROR, failure.getMessage() == null ? failure.toString() : failure.getMessage());
  }
}
