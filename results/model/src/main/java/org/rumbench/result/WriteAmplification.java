package org.rumbench.result;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Bytes issued to files over key and value bytes accepted.
///
/// @param issuedBytes bytes issued to files at this layer over the window.
/// @param acceptedBytes key and value bytes accepted at this layer over the window: by engines and nodes everything,
///     repairs and the like included; by the cluster what clients wrote, once.
/// @param issuedOverAcceptedRatio issuedBytes over acceptedBytes; absent when nothing was accepted.
/// @param acceptedClientBytes part of acceptedBytes that clients wrote, repairs and the like apart; absent in older
///     runs.
/// @param issuedOverClientRatio issuedBytes over acceptedClientBytes: what repairs wrote counts as work, and their bytes
///     not as data, so that it flatters no design; absent in older runs and when nothing was accepted.
/// @param commitRatio share of COMMIT purposes in the ratio.
/// @param reorganiseRatio share of REORGANISE purposes in the ratio.
/// @param metadataRatio share of METADATA purposes in the ratio.
/// @param purposes share of each purpose that wrote.
/// @param steadyRatios bytes of each purpose per client byte in the steady window; their sum is the write amplification
///     by which designs are compared. Absent without such a window.
public record WriteAmplification(
    long issuedBytes,
    long acceptedBytes,
    @Nullable Double issuedOverAcceptedRatio,
    @Nullable Long acceptedClientBytes,
    @Nullable Double issuedOverClientRatio,
    @Nullable Double commitRatio,
    @Nullable Double reorganiseRatio,
    @Nullable Double metadataRatio,
    List<PurposeRatio> purposes,
    @Nullable SortedMap<String, Double> steadyRatios) {

  /// Copies the collections.
  public WriteAmplification {
    purposes = List.copyOf(purposes);
    steadyRatios = steadyRatios == null ? null : Collections.unmodifiableSortedMap(new TreeMap<>(steadyRatios));
  }

  /// Without a steady window.
  public WriteAmplification(
      long issuedBytes, long acceptedBytes, @Nullable Double issuedOverAcceptedRatio,
      @Nullable Long acceptedClientBytes, @Nullable Double issuedOverClientRatio, @Nullable Double commitRatio,
      @Nullable Double reorganiseRatio, @Nullable Double metadataRatio, List<PurposeRatio> purposes) {
    this(issuedBytes, acceptedBytes, issuedOverAcceptedRatio, acceptedClientBytes, issuedOverClientRatio, commitRatio,
        reorganiseRatio, metadataRatio, purposes, null);
  }

  /// With the ratios of a window of the `engines`. A purpose that only nodes have keeps the ratio of its totals.
  WriteAmplification withSteady(SteadyWindow window, WriteAmplification engines) {
    WindowBlock whole = window.whole();
    double copies = engines.clientBytes() / (double) Math.max(1, clientBytes());
    SortedMap<String, Double> ratios = new TreeMap<>();
    purposes.forEach(each -> ratios.put(each.purpose(), each.issuedBytes() / (double) Math.max(1, clientBytes())));
    for (PurposeRatio each : engines.purposes) {
      ratios.put(each.purpose(), copies * whole.perClientByte(whole.written(each.purpose())));
    }
    return new WriteAmplification(issuedBytes, acceptedBytes, issuedOverAcceptedRatio, acceptedClientBytes,
        issuedOverClientRatio, commitRatio, reorganiseRatio, metadataRatio, purposes, ratios);
  }

  /// Returns the write amplification of all sections of one layer and window in a ledger.
  public static WriteAmplification of(Layer layer, String window, List<LedgerSection> ledger) {
    List<LedgerSection> parts =
        ledger.stream().filter(each -> each.layer() == layer && each.window().equals(window)).toList();
    LedgerSection sum = LedgerSection.sum(layer, LedgerSection.CLUSTER_SCOPE, window, parts);
    long accepted = sum.acceptedBytes();
    Long client = sum.clientBytes();
    List<PurposeRatio> purposes = sum.rows().stream()
        .filter(row -> row.writtenIssuedBytes() > 0)
        .map(row -> new PurposeRatio(row.purpose(), row.rollUp(), row.writtenIssuedBytes(),
            Ratio.of(row.writtenIssuedBytes(), accepted)))
        .toList();
    long issued = sum.total().writtenIssuedBytes();
    return new WriteAmplification(issued, accepted, Ratio.of(issued, accepted), client,
        client == null ? null : Ratio.of(issued, client), Ratio.of(sum.commitIssuedBytes(), accepted),
        Ratio.of(sum.reorganiseIssuedBytes(), accepted), Ratio.of(sum.metadataIssuedBytes(), accepted), purposes);
  }

  /// The figure by which designs are compared: the sum of the steadyRatios, else issuedOverClientRatio or, in older
  /// runs, which do not distinguish client writes from repairs, issuedOverAcceptedRatio.
  public @Nullable Double perClientByte() {
    return steadyRatios == null ? perClientByte(issuedBytes) : shareOf(_ -> true);
  }

  /// Some bytes of the whole ledger window, over its client bytes.
  public @Nullable Double perClientByte(long part) {
    return Ratio.of(part, clientBytes());
  }

  /// What some purposes add to [#perClientByte()].
  public @Nullable Double shareOf(Predicate<PurposeRatio> isCounted) {
    SortedMap<String, Double> steady = steadyRatios;
    if (steady == null) {
      return perClientByte(purposes.stream().filter(isCounted).mapToLong(PurposeRatio::issuedBytes).sum());
    }
    return purposes.stream().filter(isCounted).mapToDouble(each -> steady.getOrDefault(each.purpose(), 0.0)).sum();
  }

  private long clientBytes() {
    return acceptedClientBytes == null ? acceptedBytes : acceptedClientBytes;
  }
}
