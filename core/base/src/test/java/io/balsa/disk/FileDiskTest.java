package io.balsa.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchIOException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.balsa.testing.ChildJvm;
import io.balsa.testing.OnlyOnLinux;
import io.balsa.testing.Slow;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileDiskTest {
    private static final String REFUSED = "refused, holder=me";
    private static final String TAKEN = "taken";
    private static final String LOCK = "lock";
    private static final String DELETE = "delete";
    private static final String DELETED = "deleted";
    private static final String SYNC_WAY = "sync";
    private static final String SYNCED = "synced";
    /** More than two pieces. */
    private static final long LARGE = 2 * FileDisk.PIECE_LENGTH + 5_000;

    @TempDir
    private Path folder;

    /** The file has holes, which are in no cache until they are read. */
    @Test
    @OnlyOnLinux("this page cache")
    void shouldLoadOnlyTheWantedBlockOfAMapping() throws IOException {
        final int length = 40 * DiskMapping.BLOCK_BYTES + 4096;
        try (DiskFile file = new FileDisk().create(folder.resolve("file"))) {
            file.writeZeroes(length, 1);
            try (DiskMapping mapping = file.map(length)) {
                assertThat(mapping.isLoaded(20)).isFalse();

                mapping.load(20);
                mapping.load(40);

                assertThat(mapping.isLoaded(20)).isTrue();
                assertThat(mapping.isLoaded(40)).isTrue();
                assertThat(mapping.isLoaded(10)).isFalse();
            }
        }
    }

    /** This happens on a machine whose second disk is not mounted. */
    @Test
    @OnlyOnLinux("/dev/full")
    void shouldReportAFullDiskWhenItHasRoomAgainRightAfterTheError() throws IOException {
        final FileChannel full = FileChannel.open(Path.of("/dev/full"), StandardOpenOption.WRITE);
        try (DiskFile file = new ChannelFile(folder.resolve("file"), full)) {
            assertThatThrownBy(() -> file.writeZeroes(0, 1)).isInstanceOf(DiskFullException.class);
            assertThatThrownBy(file::force).as("another error").isExactlyInstanceOf(IOException.class);
        }
    }

    @Test
    void shouldReportALinkWithoutTargetWhenCreatingADirectory() throws IOException {
        final Path link = Files.createSymbolicLink(folder.resolve("link"), folder.resolve("unmounted"));

        assertThatThrownBy(() -> new FileDisk().createDirectories(link))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("unmounted: a link to a directory that does not exist; is the disk mounted?");
    }

    /** Java's exception has no message, so a reader of the node's log would suspect a broken disk. */
    @Test
    void shouldReportTheInterruptForEachOperation() throws IOException {
        final Path path = folder.resolve("interrupted");
        new FileDisk().create(path).close();
        final List<ThrowingCallable> operations = List.of(
                () -> new FileDisk().open(path).size(),
                () -> new FileDisk().open(path).map(0),
                () -> new FileDisk().open(path).force(),
                () -> new FileDisk().open(path).read(0, ByteBuffer.allocate(1)),
                () -> new FileDisk().open(path).writeZeroes(0, 1),
                () -> new FileDisk().syncDirectory(folder));
        for (final ThrowingCallable operation : operations) {
            Thread.currentThread().interrupt();
            try {
                assertThatThrownBy(operation)
                        .isInstanceOf(IOException.class)
                        .hasMessageContaining("interrupted")
                        .hasMessageContaining(Thread.currentThread().getName());
            } finally {
                Thread.interrupted();
            }
        }
    }

    /** The operating system releases a lock as soon as the process closes any channel of the file. */
    @Slow
    @Test
    void shouldStayLockedForOtherProcessesWhenThisProcessTriesToLockItAgain() throws Exception {
        final Path file = folder.resolve("LOCK");
        final FileDisk disk = new FileDisk();
        try (DiskLock lock = disk.lock(file, "me")) {
            assertThat(lock).isNotNull();
            assertThatThrownBy(() -> new FileDisk().lock(folder.resolve("./LOCK"), "another"))
                    .isInstanceOfSatisfying(
                            DiskLockedException.class,
                            refusal -> assertThat(refusal.holder()).isEqualTo("me"));

            assertThat(lockInAnotherProcess(file)).isEqualTo(REFUSED);
        }

        assertThat(lockInAnotherProcess(file)).isEqualTo(TAKEN);
        disk.lock(file, "me again").close();
    }

    @Test
    void shouldReadAndWriteAllBytesWhenTheOperatingSystemProcessesOnlyParts() throws IOException {
        final Random random = new Random(3);
        final byte[] written = new byte[50_000];
        random.nextBytes(written);
        final Path path = folder.resolve("file");
        final FileChannel channel = FileChannel.open(
                path, StandardOpenOption.CREATE_NEW, StandardOpenOption.READ, StandardOpenOption.WRITE);
        try (DiskFile file = new ChannelFile(path, new ShortChannel(channel, random))) {
            file.writeZeroes(0, 60_000);
            file.write(7, ByteBuffer.wrap(written));

            final byte[] found = new byte[written.length];
            file.read(7, ByteBuffer.wrap(found));

            assertThat(found).isEqualTo(written);
            assertThat(file.size()).isEqualTo(60_000);
            assertThatThrownBy(() -> file.read(59_000, ByteBuffer.allocate(1_001)))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("file ends too early: file=" + path + ", offset=60000, missing=1");
        }
    }

    @Test
    @OnlyOnLinux("/proc")
    void shouldNameFileAndOffsetWhenTheDiskCannotRead() throws IOException {
        // No memory is mapped at this address, so a read fails with an I/O error.
        final Path unreadable = Path.of("/proc/self/mem");
        try (DiskFile file = new FileDisk().openToRead(unreadable)) {
            assertThatThrownBy(() -> file.read(64, ByteBuffer.allocate(10)))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("read failed: file=" + unreadable + ", offset=64, reason=");
        }
    }

    @Test
    @OnlyOnLinux("/sys")
    void shouldAskForAnotherFileSystemWhenAFileCannotBeMapped() throws IOException {
        // Like some user-space file systems, sysfs maps no files.
        final Path path = Path.of("/sys/devices/system/cpu/online");
        assumeTrue(Files.isReadable(path) && Files.getFileStore(path).type().equals("sysfs") && Files.size(path) > 0);
        try (DiskFile file = new FileDisk().openToRead(path)) {
            final IOException refusal = catchIOException(() -> file.map(1));

            assertThat(StorageException.of("the log cannot be read", path, refusal))
                    .hasMessageEndingWith("; use a file system that maps files into memory, such as ext4 or xfs");
        }
    }

    @Test
    void shouldShowTheLastWordToReadersOfTheFile() throws IOException {
        final Path path = folder.resolve("file");
        try (DiskFile file = new FileDisk().create(path)) {
            file.writeZeroes(0, 8192);
            try (DiskWord word = file.word(8184)) {
                word.set(0x0102_0304_0506_0708L);
                word.set(0x0807_0605_0403_0201L);
            }
            file.force();

            final byte[] found = new byte[16];
            file.read(8176, ByteBuffer.wrap(found));

            assertThat(found).containsExactly(0, 0, 0, 0, 0, 0, 0, 0, 1, 2, 3, 4, 5, 6, 7, 8);
            for (final long position : new long[] {8188, 8192}) {
                assertThatThrownBy(() -> file.word(position))
                        .isInstanceOf(IOException.class)
                        .hasMessageContaining("offset=" + position);
            }
        }
    }

    @Test
    void shouldReleaseALargeFileInPieces() throws IOException {
        final FileDisk disk = new FileDisk();
        final Path path = folder.resolve("file");
        makeLarge(path);
        try (DiskFile open = disk.open(path)) {
            disk.deleteInPieces(path);

            assertThat(path).doesNotExist();
            assertThat(open.size()).isPositive().isLessThanOrEqualTo(FileDisk.PIECE_LENGTH);
        }
    }

    @Test
    void shouldStayCompleteForAProtectedReaderWhenAFileIsDeletedInPieces() throws IOException {
        final FileDisk disk = new FileDisk();
        final Path path = folder.resolve("file");
        makeLarge(path);
        try (DiskFile kept = disk.openToKeep(path)) {
            disk.openToKeep(path).close();

            disk.deleteInPieces(path);

            assertThat(path).doesNotExist();
            assertThat(kept.size()).isEqualTo(LARGE);
        }
    }

    /** This happens if a backup reads a file that the node deletes. */
    @Test
    void shouldStayCompleteForAProtectedReaderWhenAnotherProcessDeletesIt() throws Exception {
        final Path path = folder.resolve("file");
        makeLarge(path);
        try (DiskFile kept = new FileDisk().openToKeep(path)) {
            assertThat(runInAnotherProcess(DELETE, path)).isEqualTo(DELETED);

            assertThat(path).doesNotExist();
            assertThat(kept.size()).isEqualTo(LARGE);
        }
    }

    /** Backups made with {@code cp -l} or {@code rsync --link-dest} use such names. */
    @Test
    void shouldStayCompleteUnderItsOtherNameWhenAFileIsDeletedInPieces() throws IOException {
        final Path path = folder.resolve("file");
        makeLarge(path);
        final Path backup = Files.createLink(folder.resolve("backup"), path);

        new FileDisk().deleteInPieces(path);

        assertThat(path).doesNotExist();
        assertThat(backup).hasSize(LARGE);
    }

    /** This happens in an application server, where each application has its own copy of the library. */
    @Slow
    @Test
    void shouldStayLockedForOtherProcessesWhenAnotherClassLoaderTriesToLockIt() throws Exception {
        final Path file = folder.resolve("LOCK");
        final URL[] classes = {
            FileDisk.class.getProtectionDomain().getCodeSource().getLocation()
        };
        try (DiskLock lock = new FileDisk().lock(file, "me");
                URLClassLoader other = new URLClassLoader(classes, new WithoutBalsa())) {
            assertThat(lock).isNotNull();
            final Class<?> otherDisk = other.loadClass(FileDisk.class.getName());
            assertThat(otherDisk).isNotSameAs(FileDisk.class);
            final Method tryToLock = otherDisk.getMethod("lock", Path.class, String.class);

            assertThatThrownBy(() -> tryToLock.invoke(otherDisk.getConstructor().newInstance(), file, "another"))
                    .hasRootCauseMessage("locked: file=" + file + ", holder=me");
            assertThat(lockInAnotherProcess(file)).isEqualTo(REFUSED);
        }
        assertThat(lockInAnotherProcess(file)).isEqualTo(TAKEN);
    }

    /** Finds all classes except those of Balsa. */
    private static final class WithoutBalsa extends ClassLoader {
        WithoutBalsa() {
            super(FileDiskTest.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(final String name, final boolean resolve) throws ClassNotFoundException {
            if (name.startsWith("io.balsa.")) {
                throw new ClassNotFoundException(name);
            }
            return super.loadClass(name, resolve);
        }
    }

    /** The parent directory of a mount point may be on a file system that cannot be synced. */
    @Test
    void shouldNotSyncTheParentOfAMountPoint() throws IOException {
        final FileDisk disk = new FileDisk();
        final Path above = Path.of("/sys/fs");
        final Path mounted = above.resolve("cgroup");
        assumeTrue(Files.isDirectory(mounted), "no file system is mounted there");
        assumeTrue(failsToSync(disk, above), "the parent directory can be synced");

        assertThatCode(() -> disk.syncWayTo(mounted)).doesNotThrowAnyException();
    }

    /** The mount table of the system then contains no directory that the process can see. */
    @Slow
    @Test
    @OnlyOnLinux("mount namespaces")
    void shouldWorkWhenTheProcessHasAnotherRoot() throws Exception {
        final Path root = Files.createDirectory(folder.resolve("root"));
        final String change = "cd \"$1\" && shift && for d in /*; do if [ -L $d ]; then cp -Pf $d .; "
                + "elif [ -d $d ]; then mkdir -p .$d && mount --rbind $d .$d; fi; done && exec chroot . \"$@\"";
        final List<String> inRoot = List.of("unshare", "-m", "sh", "-c", change, "sh", root.toString());
        assumeTrue(said(inRoot, List.of("echo", "in")).equals("in\n"), "no permission to change the root");

        final Path directory = folder.resolve("a/b");
        assertThat(said(inRoot, ChildJvm.command(List.of(), FileDiskTest.class, SYNC_WAY, directory.toString())))
                .isEqualTo(SYNCED);
    }

    private static String said(final List<String> prefix, final List<String> command) throws Exception {
        final List<String> all = new ArrayList<>(prefix);
        all.addAll(command);
        final Process process = new ProcessBuilder(all)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        final String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return said;
    }

    /** Like a full disk, {@code /proc} has no free space. Still, not every error is caused by a full disk. */
    @Test
    void shouldReportAMissingFileWhenTheDiskIsFull() {
        final Path full = Path.of("/proc");
        assumeTrue(Files.isDirectory(full) && full.toFile().getUsableSpace() == 0, "there is no full disk");

        assertThatThrownBy(() -> new FileDisk().openToRead(full.resolve("nothing")))
                .isInstanceOf(NoSuchFileException.class);
    }

    private static boolean failsToSync(final Disk disk, final Path directory) {
        try {
            disk.syncDirectory(directory);
            return false;
        } catch (final IOException e) {
            return true;
        }
    }

    private static void makeLarge(final Path path) throws IOException {
        try (DiskFile file = new FileDisk().create(path)) {
            file.write(LARGE - 1, ByteBuffer.allocate(1));
        }
    }

    private static String lockInAnotherProcess(final Path file) throws IOException, InterruptedException {
        return runInAnotherProcess(LOCK, file);
    }

    private static String runInAnotherProcess(final String action, final Path file)
            throws IOException, InterruptedException {
        final Process process = new ProcessBuilder(
                        ChildJvm.command(List.of(), FileDiskTest.class, action, file.toString()))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        final String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).isZero();
        return said;
    }

    /** Deletes a file in pieces, syncs its parent directories or tries to lock it, and prints the result. */
    public static void main(final String[] arguments) throws IOException {
        final Path file = Path.of(arguments[1]);
        if (arguments[0].equals(DELETE)) {
            new FileDisk().deleteInPieces(file);
            System.out.print(DELETED);
            return;
        }
        if (arguments[0].equals(SYNC_WAY)) {
            Files.createDirectories(file);
            new FileDisk().syncWayTo(file);
            System.out.print(new FileDisk().roomToOverwrite(file).getAsLong() > 0 ? SYNCED : "");
            return;
        }
        try (DiskLock lock = new FileDisk().lock(file, "other")) {
            System.out.print(lock == null ? "" : TAKEN);
        } catch (final DiskLockedException e) {
            System.out.print("refused, holder=" + e.holder());
        }
    }
}
