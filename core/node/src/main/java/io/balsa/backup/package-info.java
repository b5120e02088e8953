/**
 * Creates backups, and reads them. Without a running cluster, this package loads a snapshot into a state machine, applies the log entries
 * after it, and writes the state.
 *
 * <ul>
 *   <li>{@link io.balsa.backup.OfflineBackup} reads the data directories that remain after a disaster, and chooses the best log among them.
 *   <li>{@link io.balsa.backup.ArchiveBackup} reads an archive of the log, and can stop at any moment in it.
 *   <li>{@link io.balsa.backup.GroupBackups} saves the groups of running hosts, and restores or recovers one of them.
 *   <li>{@link io.balsa.backup.ReplayedState} answers queries from a backup.
 * </ul>
 *
 * <p>{@link io.balsa.node.NodeRestore} then creates the nodes of a new cluster from the backup.
 */
@NullMarked
package io.balsa.backup;

import org.jspecify.annotations.NullMarked;
