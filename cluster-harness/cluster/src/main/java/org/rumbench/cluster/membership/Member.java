package org.rumbench.cluster.membership;

/// One node as the cluster knows it.
///
/// @param id         identity, 0 to [#MAX_ID]
/// @param address    where it listens
/// @param rack       failure domain inside its data centre
/// @param dataCentre failure domain
/// @param weight     capacity relative to the other members, 0.001 to 1000
public record Member(int id, NodeAddress address, String rack, String dataCentre, double weight) {
  /// Highest identity.
  public static final int MAX_ID = 1023;

  /// Checks the bounds.
  public Member {
    if (id < 0 || id > MAX_ID) {
      throw new IllegalArgumentException("node id " + id + " is outside 0 to " + MAX_ID);
    }
    if (!(weight >= 0.001 && weight <= 1000)) {
      throw new IllegalArgumentException("weight " + weight + " of node " + id + " is outside 0.001 to 1000");
    }
  }

  /// A member of weight 1.
  public Member(int id, NodeAddress address, String rack, String dataCentre) {
    this(id, address, rack, dataCentre, 1);
  }

  /// A member of the only rack of the only data centre.
  public static Member of(int id, NodeAddress address) {
    return new Member(id, address, "rack-1", "dc-1");
  }

  /// Whether what befalls the other's rack befalls it too.
  public boolean isOnRackOf(Member other) {
    return rack.equals(other.rack) && dataCentre.equals(other.dataCentre);
  }
}
