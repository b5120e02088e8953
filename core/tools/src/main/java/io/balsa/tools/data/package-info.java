/**
 * The programs of {@code scripts/log} and {@code scripts/backup}. {@code LogProgram} prints a {@code DataReport} of a data
 * directory, or its entries. {@code BackupProgram} copies a snapshot with the package {@code backup}, creates a cluster from it ({@code
 * ClusterRestore}), and turns an archive into a backup of a chosen moment ({@code ArchiveRestore}). {@code LossList} lists what a
 * recovery after a disaster may lose. A {@code BundledService} does the steps that need to know the state machine.
 */
@NullMarked
package io.balsa.tools.data;

import org.jspecify.annotations.NullMarked;
