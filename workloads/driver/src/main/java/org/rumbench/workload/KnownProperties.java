package org.rumbench.workload;

import java.util.Locale;
import java.util.Set;

/// The properties of YCSB's client, of its CoreWorkload and of our extensions to it. Any other property in a workload
/// file belongs to a database binding or another tool, and may be a credential.
public final class KnownProperties {
  private static final Set<String> NAMES = Set.of(
      "workload", "recordcount", "operationcount", "insertstart", "insertcount", "insertorder", "zeropadding",
      "readproportion", "updateproportion", "insertproportion", "scanproportion", "readmodifywriteproportion",
      "deleteproportion", "deleteorder", "requestdistribution", "hotspotdatafraction", "hotspotopnfraction",
      "exponential.percentile", "exponential.frac", "minscanlength", "maxscanlength", "scanlengthdistribution",
      "fieldcount", "fieldlength", "minfieldlength", "fieldlengthdistribution", "fieldlengthhistogram",
      "fieldlengthblock", "fieldlengthweights", "fieldnameprefix", "readallfields", "writeallfields", "dataintegrity",
      "core_workload_insertion_retry_limit", "core_workload_insertion_retry_interval", "threadcount", "target",
      "maxexecutiontime", "table", "measurementtype", "ttlseconds", "zipfianconstant", "zipfian_const",
      "deletebatch", "deletemethod", "scanstart");

  private KnownProperties() {}

  /// Whether a name is one of them, in any letter case.
  public static boolean contains(String name) {
    return NAMES.contains(name.toLowerCase(Locale.ROOT));
  }
}
