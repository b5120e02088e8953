/**
 * Saves and loads the state of a service. A snapshot is one file with the whole state at one log index. It replaces the log up to this index
 * (Raft paper, section 7).
 *
 * <p>A state machine writes its state to a {@link io.balsa.snapshot.SnapshotSink}, and reads it from a
 * {@link io.balsa.snapshot.SnapshotSource}. The node adds checksums, syncs the file, and sends it to the nodes that need it.
 */
package io.balsa.snapshot;
