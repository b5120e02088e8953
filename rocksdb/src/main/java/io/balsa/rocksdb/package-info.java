/**
 * Keeps the state of a service in RocksDB. Extend {@link io.balsa.rocksdb.TypedRocksStateMachine} to work with objects, or
 * {@link io.balsa.rocksdb.RocksStateMachine} to work with buffers.
 *
 * <h2>The database</h2>
 *
 * <pre>
 *   column family   key             value
 *   default         the service's   the service's
 *   balsa           (empty)         the head: applied index (int64), sum of the hashes of the changes (int64), their command version (int32)
 *   balsa           index (int64)   the node's record of the batch that ends at this index
 * </pre>
 *
 * <p>Numbers are big endian. One write contains the changes of a batch of commands, its record and the head. Only a migration takes
 * several writes. Until the last one, the index is -1.
 *
 * <p>RocksDB's write-ahead log is off, because the Raft log already has each command. RocksDB flushes both column families atomically. So after a
 * crash, the database is at the end of an earlier batch, and the node applies the later commands again.
 */
@NullMarked
package io.balsa.rocksdb;

import org.jspecify.annotations.NullMarked;
