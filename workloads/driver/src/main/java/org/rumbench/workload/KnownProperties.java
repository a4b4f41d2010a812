package org.rumbench.workload;

import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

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

  private static final Pattern LEVEL =
      Pattern.compile("(?i).*(consisten(cy|t)|(read|write)concern|readpreference).*|riak\\.[rw]_val");
  private static final Pattern QUOTED = Pattern.compile("^\"(.*)\"$", Pattern.DOTALL);

  private KnownProperties() {}

  /// Whether a name is one of them, in any letter case.
  public static boolean contains(String name) {
    return NAMES.contains(name.toLowerCase(Locale.ROOT));
  }

  /// Whether another database's binding takes its consistency level from this property.
  public static boolean isConsistencyLevel(String name) {
    return LEVEL.matcher(name).matches();
  }

  /// The value of a known property without the spaces around it, and without the quotes that spreadsheets add.
  public static String unquoted(String value) {
    return QUOTED.matcher(value.strip()).replaceFirst("$1").strip();
  }
}
