/**
 * Defines byte layouts.
 *
 * <p>A log entry has the same bytes in memory, on disk and on the network ({@link io.balsa.codec.EntryFrame}), so replication only copies
 * bytes. Each message on a connection starts with a {@link io.balsa.codec.WireFrame}. Small files and the heads of large files use the
 * layout of {@link io.balsa.codec.StoredRecord}.
 *
 * <p>All other layouts use Simple Binary Encoding (SBE). The schemas in {@code src/main/sbe} document the protocols, and the build
 * generates the classes of the {@code sbe} packages from them. There is one exception: {@code io.balsa.kv} defines its own layouts for the
 * requests of the key-value store.
 */
@NullMarked
package io.balsa.codec;

import org.jspecify.annotations.NullMarked;
