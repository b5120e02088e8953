/**
 * The adapter for SOFAJRaft, with its default settings. Commands and answers are sent as plain bytes through JRaft's own remoting layer.
 * This is the cheapest serialization that a user of JRaft can configure.
 *
 * <p>The subclasses of {@code RocksSystem} compare SOFAJRaft and Balsa on YCSB A, with their state in RocksDB. Balsa's side is in this module
 * too, so that both have the same version of RocksDB, the same settings and the same requests.
 */
@NullMarked
package io.balsa.peers.jraft;

import org.jspecify.annotations.NullMarked;
