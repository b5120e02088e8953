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
 *
 * <h2>One database for many groups</h2>
 *
 * <p>In a {@link io.balsa.rocksdb.SharedDatabase}, each key begins with the id of its group (int32). So two groups never share a key, even if
 * a host has a new group and also a replica that has not applied the split yet.
 *
 * <p>A group holds its latest batches on the heap, and writes them as one: at about a thousand rows, when the host's limit is reached, when the
 * group has been idle for some seconds, before a checkpoint, a split or a slow query, and after a query that has passed many held deletions.
 *
 * <p>The node discards a state by emptying its folder. So that folder holds a <em>token</em>: an empty file with a random name. The database
 * stores its path under the highest index. It deletes the keys of a group that is removed, that opens in a folder without its token, or
 * whose token it sees the host delete. A token that is missing at the start deletes nothing. The index -1 marks a group whose deleted keys
 * still take disk space.
 */
@NullMarked
package io.balsa.rocksdb;

import org.jspecify.annotations.NullMarked;
