/**
 * Contains all code that accesses the file system. The rest of Balsa uses files only through {@link io.balsa.disk.Disk}.
 *
 * <p>{@link io.balsa.disk.FileDisk} is the real implementation. The interface is small, so that tests can replace it with a simulated disk.
 * The simulated disk can lose unsynced bytes, write only a part of them, or become full.
 *
 * <p>Only this package knows the differences between file systems. For example, a file can have several names, and some file systems need
 * free space to overwrite existing bytes. {@link io.balsa.disk.Platform} decides what differs between operating systems.
 *
 * <p>This package also defines what all files of a data directory have in common: the node that owns them
 * ({@link io.balsa.disk.StorageIdentity}), their format version ({@link io.balsa.disk.StorageFormat}), and the errors for files that cannot
 * be used ({@link io.balsa.disk.StorageException}, {@link io.balsa.disk.Damage}).
 *
 * <p>Files are written with positional writes. They are read with positional reads or through read-only mappings. Writes do not use
 * mappings, because with mapped memory, a full or broken disk is reported late or not at all. A write reports the error immediately, as an
 * {@link java.io.IOException}. The only write through a mapping is that of a {@link io.balsa.disk.DiskWord}: it needs no new disk space,
 * and its value may be lost in a power cut.
 */
@NullMarked
package io.balsa.disk;

import org.jspecify.annotations.NullMarked;
