package org.rumbench.cluster.membership;

/// Where a node stands and how large it is, before it has an id and an address.
///
/// @param rack       failure domain inside its data centre
/// @param dataCentre failure domain
/// @param weight     capacity relative to the other members
public record Site(String rack, String dataCentre, double weight) {
  /// The only rack of the only data centre, with weight 1.
  public static final Site DEFAULT = new Site("rack-1", "dc-1", 1);

  /// The site of a member.
  public static Site of(Member member) {
    return new Site(member.rack(), member.dataCentre(), member.weight());
  }

  /// A member at this site.
  public Member member(int id, NodeAddress address) {
    return new Member(id, address, rack, dataCentre, weight);
  }
}
