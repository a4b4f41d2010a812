package org.rumbench.workload;

/// What a target is to do now; an update or a read-modify-write is a GET followed by a PUT.
public enum Request {
  /// Fetch the value of the key into [Operation#value].
  GET,
  /// Store [Operation#value] under the key, whether it exists or not.
  PUT,
  /// Remove the key; OK also if there was none, when the target cannot know that without a read.
  DELETE,
  /// Deliver up to [Operation#scanLimit] records starting at the key, ascending, through [Operation#addRow].
  SCAN,
  /// Remove all keys from the key to before [Operation#endKey]. Only a bare engine gets this request.
  DELETE_RANGE
}
