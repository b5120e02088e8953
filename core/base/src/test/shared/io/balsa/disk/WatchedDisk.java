package io.balsa.disk;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/** The disk of the machine. Before each operation on a file, it calls a method of the test. */
public final class WatchedDisk {
    /** Runs before an operation. It may throw the exceptions of a disk, or block. */
    @FunctionalInterface
    public interface Watcher {
        /**
         * Runs before an operation.
         *
         * @param operation name of the called method of {@link DiskFile}
         */
        void before(String operation, DiskFile file) throws IOException;
    }

    private WatchedDisk() {}

    /** Creates the disk. */
    public static Disk of(final Watcher watcher) {
        return wrapping(file -> watched(file, watcher));
    }

    /** Creates a disk that watches only {@code force}. Its open files allocate nothing. */
    public static Disk ofForces(final Watcher watcher) {
        return wrapping(file -> new FilterFile(file) {
            @Override
            public void force() throws IOException {
                watcher.before("force", file);
                super.force();
            }
        });
    }

    /** Wraps any disk, and watches only the syncs of writes that bypass the page cache. */
    public static Disk ofDirectSyncs(final Disk real, final Watcher watcher) {
        final Watcher ofSyncs = (operation, file) -> {
            if (operation.equals("force")) {
                watcher.before(operation, file);
            }
        };
        return (Disk) Proxy.newProxyInstance(
                Disk.class.getClassLoader(), new Class<?>[] {Disk.class}, (_, method, arguments) -> {
                    final Object result = invoke(method, real, arguments);
                    return result instanceof DiskFile file && method.getName().equals("tryOpenDirect")
                            ? watched(file, ofSyncs)
                            : result;
                });
    }

    /** Creates a disk that always reports the same free space. */
    public static Disk withFreeBytes(final long bytes) {
        final FileDisk real = new FileDisk();
        final LongSupplier free = () -> bytes;
        return (Disk) Proxy.newProxyInstance(
                Disk.class.getClassLoader(),
                new Class<?>[] {Disk.class},
                (proxy, method, arguments) ->
                        method.getName().equals("freeBytes") ? free : invoke(method, real, arguments));
    }

    private static Disk wrapping(final UnaryOperator<DiskFile> wrapper) {
        final FileDisk real = new FileDisk();
        return (Disk) Proxy.newProxyInstance(
                Disk.class.getClassLoader(), new Class<?>[] {Disk.class}, (proxy, method, arguments) -> {
                    final Object result = invoke(method, real, arguments);
                    return result instanceof DiskFile file ? wrapper.apply(file) : result;
                });
    }

    private static DiskFile watched(final DiskFile real, final Watcher watcher) {
        return (DiskFile) Proxy.newProxyInstance(
                DiskFile.class.getClassLoader(), new Class<?>[] {DiskFile.class}, (proxy, method, arguments) -> {
                    watcher.before(method.getName(), real);
                    return invoke(method, real, arguments);
                });
    }

    /** Calls a method, and throws the exception that it throws. */
    static Object invoke(final Method method, final Object target, final Object[] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (final InvocationTargetException e) {
            throw e.getCause();
        }
    }
}
