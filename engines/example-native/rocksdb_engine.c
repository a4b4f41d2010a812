/* Any build or fork of RocksDB as a design, through its C API. The Makefile finds out what that API has.
 *
 * Rumbench reads and checks the user's options, and passes them as one option string. */
#include <rocksdb/c.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "rumbench_engine.h"

/* RocksDB may call a compaction pending and never start it. Rumbench polls every 2 ms. */
#define MAX_IDLE_POLLS 25

typedef struct {
  rocksdb_t *db;
  rocksdb_options_t *options;
  rocksdb_readoptions_t *read;
  rocksdb_writeoptions_t *write;
  _Atomic uint64_t get_file_reads;
  _Atomic uint64_t get_read_bytes;
  _Atomic int idle_polls;
} engine;

typedef struct {
  rocksdb_iterator_t *iterator;
  int is_started;
} cursor;

static _Thread_local char message[400];

/* Takes over an error of RocksDB, which is NULL after a success. */
static int status_of(char *error) {
  if (!error) return RUMBENCH_OK;
  snprintf(message, sizeof message, "%s", error);
  rocksdb_free(error);
  if (strstr(message, "No space left")) return RUMBENCH_FULL;
  if (strstr(message, "Corruption")) return RUMBENCH_CORRUPT;
  return strstr(message, "Invalid argument") == message ? RUMBENCH_INVALID : RUMBENCH_FAILED;
}

int rumbench_abi(void) { return RUMBENCH_ABI; }

int rumbench_error(int64_t status, char *text, size_t room_bytes) {
  (void) status;
  return snprintf(text, room_bytes, "%s", message);
}

/* ---- The store */

static int parse(const char *text, rocksdb_options_t *options) {
#ifndef HAS_BLOB_READS
  if (strstr(text, "enable_blob_files=true")) {
    snprintf(message, sizeof message, "the C API of this RocksDB does not count blob reads; use a later release");
    return RUMBENCH_INVALID;
  }
#endif
  char *error = NULL;
  rocksdb_options_t *defaults = rocksdb_options_create();
  rocksdb_get_options_from_string(defaults, text, options, &error);
  rocksdb_options_destroy(defaults);
  return status_of(error) ? RUMBENCH_INVALID : RUMBENCH_OK;
}

int rumbench_open_rocksdb(const char *directory, const char *options, void **opened) {
  engine *store = calloc(1, sizeof *store);
  store->options = rocksdb_options_create();
  store->read = rocksdb_readoptions_create();
  store->write = rocksdb_writeoptions_create();
  rocksdb_readoptions_set_total_order_seek(store->read, 1);
  int status = parse(options, store->options);
  if (!status && directory) {
    char *error = NULL;
    rocksdb_options_enable_statistics(store->options);
    store->db = rocksdb_open(store->options, directory, &error);
    status = status_of(error);
  }
  if (status || !directory) rumbench_close(store);
  else *opened = store;
  return status;
}

int rumbench_close(void *opened) {
  engine *store = opened;
  if (store->db) rocksdb_close(store->db);
  rocksdb_readoptions_destroy(store->read);
  rocksdb_writeoptions_destroy(store->write);
  rocksdb_options_destroy(store->options);
  free(store);
  return RUMBENCH_OK;
}

static int write_with(engine *store, rocksdb_writeoptions_t *options, const rumbench_record *record, size_t count) {
  char *error = NULL;
  rocksdb_writebatch_t *batch = rocksdb_writebatch_create();
  for (; count > 0; count--, record++) {
    if (!record->value) rocksdb_writebatch_delete(batch, record->key, record->key_bytes);
    else rocksdb_writebatch_put(batch, record->key, record->key_bytes, record->value, record->value_bytes);
  }
  rocksdb_write(store->db, options, batch, &error);
  rocksdb_writebatch_destroy(batch);
  store->idle_polls = 0;
  return status_of(error);
}

int rumbench_write(void *opened, const rumbench_record *records, size_t count) {
  engine *store = opened;
  return write_with(store, store->write, records, count);
}

int rumbench_sync(void *opened) {
  engine *store = opened;
#ifdef HAS_FLUSH_WAL
  char *error = NULL;
  rocksdb_flush_wal(store->db, 1, &error);
  return status_of(error);
#else
  rocksdb_writeoptions_t *synced = rocksdb_writeoptions_create();
  rocksdb_writeoptions_set_sync(synced, 1);
  int status = write_with(store, synced, NULL, 0);
  rocksdb_writeoptions_destroy(synced);
  return status;
#endif
}

/* The tickers would also count what scans and compactions read. */
static char *counted_get(engine *store, const void *key, size_t key_bytes, size_t *value_bytes, char **error) {
#ifdef HAS_PERF_CONTEXT
  rocksdb_perfcontext_t *counts = rocksdb_perfcontext_create();
  rocksdb_perfcontext_reset(counts);
  rocksdb_set_perf_level(rocksdb_enable_count);
  char *found = rocksdb_get(store->db, store->read, key, key_bytes, value_bytes, error);
  rocksdb_set_perf_level(rocksdb_disable);
  store->get_file_reads += rocksdb_perfcontext_metric(counts, rocksdb_block_read_count);
  store->get_read_bytes += rocksdb_perfcontext_metric(counts, rocksdb_block_read_byte);
#ifdef HAS_BLOB_READS
  store->get_file_reads += rocksdb_perfcontext_metric(counts, rocksdb_blob_read_count);
  store->get_read_bytes += rocksdb_perfcontext_metric(counts, rocksdb_blob_read_byte);
#endif
  rocksdb_perfcontext_destroy(counts);
  return found;
#else
  return rocksdb_get(store->db, store->read, key, key_bytes, value_bytes, error);
#endif
}

int rumbench_get(void *store, const void *key, size_t key_bytes, void *value, size_t room_bytes, size_t *value_bytes) {
  char *error = NULL;
  char *found = counted_get(store, key, key_bytes, value_bytes, &error);
  if (!found) return error ? status_of(error) : RUMBENCH_NOT_FOUND;
  if (*value_bytes <= room_bytes) memcpy(value, found, *value_bytes);
  rocksdb_free(found);
  return RUMBENCH_OK;
}

int rumbench_seek(void *opened, const void *key, size_t key_bytes, void **iterator) {
  engine *store = opened;
  cursor *scan = calloc(1, sizeof *scan);
  scan->iterator = rocksdb_create_iterator(store->db, store->read);
  rocksdb_iter_seek(scan->iterator, key, key_bytes);
  *iterator = scan;
  return RUMBENCH_OK;
}

int rumbench_next(void *iterator, rumbench_record *record) {
  cursor *scan = iterator;
  if (scan->is_started && rocksdb_iter_valid(scan->iterator)) rocksdb_iter_next(scan->iterator);
  scan->is_started = 1;
  if (!rocksdb_iter_valid(scan->iterator)) {
    char *error = NULL;
    rocksdb_iter_get_error(scan->iterator, &error);
    return error ? status_of(error) : RUMBENCH_NOT_FOUND;
  }
  record->key = rocksdb_iter_key(scan->iterator, &record->key_bytes);
  record->value = rocksdb_iter_value(scan->iterator, &record->value_bytes);
  return RUMBENCH_OK;
}

int rumbench_end(void *iterator) {
  cursor *scan = iterator;
  rocksdb_iter_destroy(scan->iterator);
  free(scan);
  return RUMBENCH_OK;
}

int rumbench_flush(void *opened) {
  engine *store = opened;
  char *error = NULL;
  rocksdb_flushoptions_t *options = rocksdb_flushoptions_create();
  rocksdb_flush(store->db, options, &error);
  rocksdb_flushoptions_destroy(options);
  store->idle_polls = 0;
  return status_of(error);
}

int rumbench_compact(void *opened) {
  engine *store = opened;
  rocksdb_compact_range(store->db, NULL, 0, NULL, 0);
  return RUMBENCH_OK;
}

/* ---- Metrics */

static uint64_t property(engine *store, const char *name) {
  char *text = rocksdb_property_value(store->db, name);
  uint64_t value = text ? strtoull(text, NULL, 10) : 0;
  rocksdb_free(text);
  return value;
}

/* The count of a ticker or a histogram; `name` ends with a space. */
static uint64_t count_of(const char *statistics, const char *name) {
  const char *line = strstr(statistics, name);
  const char *count = line ? strstr(line, "COUNT : ") : NULL;
  return count ? strtoull(count + strlen("COUNT : "), NULL, 10) : 0;
}

/* RocksDB counts the errors from which it has recovered too. It refuses writes only while one lasts. */
static int background_status(engine *store) {
  if (!property(store, "rocksdb.background-errors")) return RUMBENCH_OK;
  char *error = NULL;
  rocksdb_writebatch_t *empty = rocksdb_writebatch_create();
  rocksdb_write(store->db, store->write, empty, &error);
  rocksdb_writebatch_destroy(empty);
  return status_of(error);
}

int rumbench_pending(void *opened) {
  engine *store = opened;
  int status = background_status(store);
  if (status != RUMBENCH_OK) return status;
  int is_due = property(store, "rocksdb.mem-table-flush-pending") || property(store, "rocksdb.compaction-pending");
  if (property(store, "rocksdb.num-running-flushes") || property(store, "rocksdb.num-running-compactions")) {
    store->idle_polls = 0;
    return 1;
  }
  /* A job that has just ended may have made another one due. */
  return (is_due || property(store, "rocksdb.compaction-pending")) && store->idle_polls++ < MAX_IDLE_POLLS;
}

int rumbench_counters(void *opened, rumbench_counts *counts) {
  engine *store = opened;
  char *all = rocksdb_options_statistics_get_string(store->options);
  counts->log_written_bytes = count_of(all, "rocksdb.wal.bytes ");
  counts->flush_written_bytes = count_of(all, "rocksdb.flush.write.bytes ");
  counts->compaction_written_bytes = count_of(all, "rocksdb.compact.write.bytes ");
  counts->compaction_read_bytes = count_of(all, "rocksdb.compact.read.bytes ");
#ifdef HAS_PERF_CONTEXT
  counts->get_file_reads = store->get_file_reads;
  counts->get_read_bytes = store->get_read_bytes;
#else
  counts->get_file_reads = count_of(all, "rocksdb.block.cache.add ");
  counts->get_read_bytes = count_of(all, "rocksdb.block.cache.bytes.write ");
#endif
  counts->memory_bytes = property(store, "rocksdb.size-all-mem-tables") + property(store, "rocksdb.block-cache-usage")
      + property(store, "rocksdb.blob-cache-usage") + property(store, "rocksdb.estimate-table-readers-mem");
  counts->backlog_bytes = property(store, "rocksdb.estimate-pending-compaction-bytes");
  rocksdb_free(all);
  return RUMBENCH_OK;
}

int rumbench_stalls(void *opened, uint64_t *count, uint64_t *nanos) {
  engine *store = opened;
  char *all = rocksdb_options_statistics_get_string(store->options);
  *count = count_of(all, "rocksdb.db.write.stall ");
  *nanos = 1000 * count_of(all, "rocksdb.stall.micros ");
  rocksdb_free(all);
  return RUMBENCH_OK;
}
