/** The service and the events of {@code scripts/large-state}. */
@NullMarked
package io.balsa.peers.rocksdb;

import org.jspecify.annotations.NullMarked;
