/** YCSB and transfers on Balsa's transactional store. This module exists so that the benchmark suite does not depend on RocksDB. */
@NullMarked
package io.balsa.peers.ranges;

import org.jspecify.annotations.NullMarked;
