/* LMDB, a copy-on-write B+-tree, as a design of Rumbench. Keys are limited to LMDB's 511 bytes.
 *
 * A commit writes its pages but does not sync them, so that a buffered write costs no fsync. LMDB then survives kill -9,
 * but a power loss between a commit and the next sync can corrupt it: measure with it, and keep no data in it. The
 * option `sync` has every commit synced as LMDB does by default, twice. `nordahead` and `writemap` set LMDB's flags of
 * those names. Separate options with commas. */
#include "rumbench_engine.h"

#include <errno.h>
#include <lmdb.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define MAP_BYTES (1ull << 38)
#define MAX_READERS 1024

typedef struct {
  MDB_env *env;
  MDB_dbi dbi;
} store_t;

typedef struct {
  MDB_txn *txn;
  MDB_cursor *cursor;
  MDB_val key, value;
  int status;
} iterator_t;

static _Thread_local const char *last_error = "";

static int status_of(int code) {
  if (code == MDB_SUCCESS) return RUMBENCH_OK;
  if (code == MDB_NOTFOUND) return RUMBENCH_NOT_FOUND;
  last_error = mdb_strerror(code);
  if (code == MDB_BAD_VALSIZE) return RUMBENCH_INVALID;
  if (code == MDB_MAP_FULL || code == ENOSPC) return RUMBENCH_FULL;
  if (code == MDB_CORRUPTED || code == MDB_PAGE_NOTFOUND || code == MDB_INVALID) return RUMBENCH_CORRUPT;
  return abs(code);
}

int rumbench_abi(void) { return RUMBENCH_ABI; }

int rumbench_has_inline_io(void) { return 1; }

int rumbench_error(int64_t status, char *text, size_t room_bytes) {
  (void) status;
  return snprintf(text, room_bytes, "%s", last_error);
}

static int is_word(const char *text, size_t length, const char *word) {
  return length == strlen(word) && !memcmp(text, word, length);
}

int rumbench_open(const char *directory, const char *options, void **opened) {
  unsigned flags = MDB_NOSYNC | MDB_NOTLS;
  for (size_t length; *options; options += length + (options[length] == ',')) {
    length = strcspn(options, ",");
    if (is_word(options, length, "sync")) {
      flags &= ~MDB_NOSYNC;
    } else if (is_word(options, length, "nordahead")) {
      flags |= MDB_NORDAHEAD;
    } else if (is_word(options, length, "writemap")) {
      flags |= MDB_WRITEMAP;
    } else {
      last_error = "its options are sync, nordahead and writemap";
      return RUMBENCH_INVALID;
    }
  }
  store_t *store = calloc(1, sizeof *store);
  MDB_txn *txn;
  int code = store ? mdb_env_create(&store->env) : ENOMEM;
  if (!code) code = mdb_env_set_mapsize(store->env, MAP_BYTES);
  if (!code) code = mdb_env_set_maxreaders(store->env, MAX_READERS);
  if (!code) code = mdb_env_open(store->env, directory, flags, 0644);
  if (!code) code = mdb_txn_begin(store->env, NULL, MDB_RDONLY, &txn);
  if (!code) {
    code = mdb_dbi_open(txn, NULL, 0, &store->dbi);
    mdb_txn_abort(txn);
  }
  if (code && store) rumbench_close(store);
  *opened = code ? NULL : store;
  return status_of(code);
}

int rumbench_close(void *opened) {
  store_t *store = opened;
  if (store->env) mdb_env_close(store->env);
  free(store);
  return RUMBENCH_OK;
}

int rumbench_write(void *opened, const rumbench_record *records, size_t count) {
  store_t *store = opened;
  MDB_txn *txn;
  int code = mdb_txn_begin(store->env, NULL, 0, &txn);
  if (code) return status_of(code);
  for (size_t i = 0; i < count && !code; i++) {
    MDB_val key = {records[i].key_bytes, (void *) records[i].key};
    MDB_val value = {records[i].value_bytes, (void *) records[i].value};
    code = records[i].value ? mdb_put(txn, store->dbi, &key, &value, 0) : mdb_del(txn, store->dbi, &key, NULL);
    if (code == MDB_NOTFOUND) code = MDB_SUCCESS;
  }
  if (code) mdb_txn_abort(txn);
  return status_of(code ? code : mdb_txn_commit(txn));
}

int rumbench_sync(void *opened) { return status_of(mdb_env_sync(((store_t *) opened)->env, 1)); }

int rumbench_get(void *opened, const void *key, size_t key_bytes, void *value, size_t room_bytes, size_t *value_bytes) {
  store_t *store = opened;
  MDB_txn *txn;
  MDB_val wanted = {key_bytes, (void *) key}, found;
  int code = mdb_txn_begin(store->env, NULL, MDB_RDONLY, &txn);
  if (code) return status_of(code);
  code = mdb_get(txn, store->dbi, &wanted, &found);
  if (!code) {
    *value_bytes = found.mv_size;
    if (found.mv_size <= room_bytes) memcpy(value, found.mv_data, found.mv_size);
  }
  mdb_txn_abort(txn);
  return status_of(code);
}

int rumbench_seek(void *opened, const void *key, size_t key_bytes, void **started) {
  store_t *store = opened;
  iterator_t *iterator = calloc(1, sizeof *iterator);
  int code = iterator ? mdb_txn_begin(store->env, NULL, MDB_RDONLY, &iterator->txn) : ENOMEM;
  if (!code) code = mdb_cursor_open(iterator->txn, store->dbi, &iterator->cursor);
  if (code) {
    if (iterator) rumbench_end(iterator);
    return status_of(code);
  }
  iterator->key = (MDB_val) {key_bytes, (void *) key};
  iterator->status = mdb_cursor_get(iterator->cursor, &iterator->key, &iterator->value, MDB_SET_RANGE);
  *started = iterator;
  return RUMBENCH_OK;
}

/* Records point into the map, which stays as it is for the whole transaction. */
int rumbench_next(void *started, rumbench_record *record) {
  iterator_t *it = started;
  if (it->status) return status_of(it->status);
  *record = (rumbench_record) {it->key.mv_data, it->key.mv_size, it->value.mv_data, it->value.mv_size};
  it->status = mdb_cursor_get(it->cursor, &it->key, &it->value, MDB_NEXT);
  return RUMBENCH_OK;
}

int rumbench_end(void *started) {
  iterator_t *iterator = started;
  if (iterator->cursor) mdb_cursor_close(iterator->cursor);
  if (iterator->txn) mdb_txn_abort(iterator->txn);
  free(iterator);
  return RUMBENCH_OK;
}
