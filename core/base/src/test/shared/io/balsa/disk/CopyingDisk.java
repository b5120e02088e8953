package io.balsa.disk;

import java.lang.reflect.Proxy;
import java.util.function.LongSupplier;

/** A disk with a file system like btrfs or ZFS, which needs free space for each write to an existing file. */
public final class CopyingDisk {
    private CopyingDisk() {}

    /**
     * Creates the disk.
     *
     * @param disk stores the files
     * @param leftBytes returns the free space for such writes
     */
    public static Disk of(final Disk disk, final LongSupplier leftBytes) {
        return (Disk) Proxy.newProxyInstance(
                Disk.class.getClassLoader(),
                new Class<?>[] {Disk.class},
                (proxy, method, arguments) -> method.getName().equals("roomToOverwrite")
                        ? leftBytes
                        : WatchedDisk.invoke(method, disk, arguments));
    }
}
