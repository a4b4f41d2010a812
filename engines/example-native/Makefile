# Needs a C compiler and LMDB's headers: on Debian, gcc, make and liblmdb-dev.
CFLAGS ?= -O2 -Wall -Wextra

target/liblmdb_engine.so: lmdb_engine.c rumbench_engine.h
	mkdir -p target
	$(CC) -std=c11 $(CFLAGS) -shared -fPIC -o $@ lmdb_engine.c -llmdb
