package org.rumbench.reference.rocksdb;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/// What the OPTIONS file that a RocksDB writes does not tell about its options. Names are in lower case.
final class OptionNames {
  /// Options that RocksDB has removed. It still parses most of them, and ignores them.
  static final Set<String> REMOVED = Set.of(
      "access_hint_on_compaction_start", "allow_os_buffer", "base_background_compactions", "block_cache_compressed",
      "bottommost_temperature", "check_flush_compaction_key_order", "compaction_measure_io_stats",
      "compaction_options_fifo.ttl", "concurrent_prepare", "disable_data_sync", "disabledatasync",
      "expanded_compaction_factor", "experimental_allow_mempurge", "experimental_mempurge_policy",
      "fail_if_options_file_error", "filter_deletes", "hard_rate_limit", "hash_index_allow_collision",
      "ignore_max_compaction_bytes_for_input", "index_per_partition", "level_compaction_dynamic_file_size",
      "max_grandparent_overlap_factor", "max_mem_compaction_level", "max_write_buffer_number_to_maintain",
      "memtable_prefix_bloom_bits", "memtable_prefix_bloom_huge_page_tlb_size", "memtable_prefix_bloom_probes",
      "min_partial_merge_operands", "new_table_reader_for_compaction_inputs", "preserve_deletes",
      "purge_redundant_kvs_while_flush", "random_access_max_buffer_size", "rate_limit_delay_max_milliseconds",
      "rate_limiter", "reserve_table_builder_memory", "reserve_table_reader_memory", "seq_per_batch",
      "skip_checking_sst_file_sizes_on_db_open", "skip_log_error_on_recovery", "skip_table_builder_flush",
      "snap_refresh_nanos", "soft_rate_limit", "source_compaction_factor", "table_cache_remove_scan_count_limit",
      "use_direct_writes", "verify_checksums_in_compaction");

  /// Options that RocksDB applies, but leaves out of the file, at least while they are empty.
  static final Map<String, OptionSection> UNWRITTEN = Map.of(
      "rate_limiter_bytes_per_sec", OptionSection.DATABASE,
      "blob_cache", OptionSection.FAMILY,
      "compression_per_level", OptionSection.FAMILY,
      "table_properties_collectors", OptionSection.FAMILY,
      "block_cache", OptionSection.TABLES);

  /// Other names of options.
  static final Map<String, String> ALIASES = Map.of(
      "memtable", "memtable_factory",
      "memtable_veirfy_per_key_checksum_on_seek", "memtable_verify_per_key_checksum_on_seek");

  /// Where the database writes, and how it reads.
  static final Set<String> OF_STORAGE = Set.of(
      "wal_dir", "db_log_dir", "db_paths", "cf_paths", "env", "env_uri", "fs_uri", "persistent_cache",
      "secondary_cache", "secondary_cache_uri", "use_direct_reads", "allow_mmap_reads");

  /// What Rumbench sets to open and observe a database, which changes none of its costs.
  static final Set<String> OF_HARNESS = Set.of("create_if_missing", "error_if_exists", "listeners", "statistics");

  /// Classes that the program which wrote a file may bring. Without them RocksDB does the same for our workloads.
  static final Set<String> CALLBACKS = Set.of(
      "merge_operator", "compaction_filter", "compaction_filter_factory", "table_properties_collectors", "wal_filter",
      "file_checksum_gen_factory");

  private OptionNames() {}

  /// Whether a name is a known one with a slip in it or in each of its words, or with `_type` after it.
  static boolean isMisspelling(String name, String known) {
    List<String> words = List.of(name.split("_", -1));
    List<String> knownWords = List.of(known.split("_", -1));
    return name.equals(known + "_type") || differInOnePlace(name, known) || (words.size() == knownWords.size()
        && IntStream.range(0, words.size()).allMatch(i -> differInOnePlace(words.get(i), knownWords.get(i))));
  }

  /// By at most two characters; by one if they are short.
  private static boolean differInOnePlace(String name, String known) {
    int shorter = Math.min(name.length(), known.length());
    int head = 0;
    while (head < shorter && name.charAt(head) == known.charAt(head)) {
      head++;
    }
    int tail = 0;
    while (head + tail < shorter && name.charAt(name.length() - 1 - tail) == known.charAt(known.length() - 1 - tail)) {
      tail++;
    }
    return Math.max(name.length(), known.length()) - head - tail <= (shorter < 6 ? 1 : 2);
  }
}
