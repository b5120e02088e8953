package io.balsa.testkit;

import io.balsa.apply.StateImage;
import io.balsa.disk.Disk;
import io.balsa.disk.DiskFile;
import io.balsa.node.replica.turn.Part;
import io.balsa.statemachine.DiskStateMachine;
import io.balsa.statemachine.StateMachine;
import io.balsa.statemachine.TimedStateMachine;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Runs a service that keeps its state on disk. The state of the simulator and of the checks is stored in front of each record. So a crash
 * takes it back to the same batch as the service. A simulated checkpoint contains only the name of the real one.
 */
class DiskServiceMachine extends ServiceMachine implements DiskStateMachine {
    private static final String NAME_FILE = "name";
    /** Average number of batches between two copies of the files. */
    private static final int BATCHES_PER_COPY = 200;

    private final int nodeId;
    private final DiskStateMachine machine;
    private final Replicas<?, ?, ?> replicas;
    private final RealFolders folders;
    private final Disk disk;
    private final byte[] emptyImage;

    private @Nullable Path folder;
    /** The files at an earlier moment, to which a power cut returns. */
    private @Nullable Path olderCopy;

    private @Nullable Checkpoint unfinished;
    private long writtenIndex;
    private boolean isClosed;

    DiskServiceMachine(
            final int nodeId,
            final boolean isPrevious,
            final StateMachine registers,
            final DiskStateMachine machine,
            final Replicas<?, ?, ?> replicas,
            final Disk disk) {
        super(nodeId, isPrevious, registers, machine, replicas);
        this.nodeId = nodeId;
        this.machine = machine;
        this.replicas = replicas;
        this.disk = disk;
        folders = replicas.folders();
        emptyImage = ownImage(0);
    }

    @Override
    public long open(final Path simulated) {
        return load("a restart", checked("open", () -> {
            folder = replicas.isOfHosts() ? folders.folderNamedIn(disk, simulated) : folders.folderFor(nodeId, this);
            return machine.open(folder);
        }));
    }

    /**
     * Closes the machine, and returns its files. After a crash, these are one of three: the files of an earlier moment, the files without what
     * the machine still had in memory, or everything that it was given.
     */
    final Path end() throws IOException {
        final Path own = Objects.requireNonNull(folder);
        if (!isClosed) {
            // What a flush in the background has written must not depend on the speed of the real machine.
            finishCheckpoint();
            final int loss = folders.random().nextInt(3);
            final Path left = loss == 0 ? null : loss == 1 && olderCopy != null ? olderCopy : folders.copy(own);
            close();
            if (left != null) {
                FolderCopies.delete(own);
                Files.move(left, own);
            }
        }
        return own;
    }

    private long load(final String occasion, final long index) {
        writtenIndex = index;
        final byte[] known = index == 0 ? emptyImage : imageWithoutRecord(index);
        final ByteBuffer image = known == null ? stored(index) : ByteBuffer.wrap(known);
        final UnsafeBuffer head = loadOwnImage(StateImage.source(image));
        if (index > 0 && differsFrom(head)) {
            throw replicas.fail(
                    "the state differs after " + occasion + ": node=" + nodeId + ", index=" + index
                            + "\nusual causes: state in a field, a change that is stored outside writeBatch, or a checkpoint whose files change later",
                    null);
        }
        onLoaded(head);
        return index;
    }

    /** The part of a split has no records, and neither has the checkpoint of a group in a shared database. Returns null for other states. */
    private byte @Nullable [] imageWithoutRecord(final long index) {
        final byte[] image = replicas.images().get(index);
        return image != null && checked("readRecord", () -> machine.readRecord(index) == null) ? image : null;
    }

    @Override
    public void writeBatch(final long index, final DirectBuffer record, final int offset, final int length) {
        checked("writeBatch", () -> {
            if (unfinished == null && folders.random().nextInt(BATCHES_PER_COPY) == 0) {
                FolderCopies.delete(olderCopy);
                olderCopy = folders.copy(Objects.requireNonNull(folder));
            }
            final ByteBuffer both = ByteBuffer.allocate(Long.BYTES + emptyImage.length + length);
            record.getBytes(offset, both.putLong(index).put(ownImage(hashAfterBatch())), length);
            machine.writeBatch(index, records().lend(both.array()), 0, both.capacity());
            records().takeBack();
            return index;
        });
        writtenIndex = index;
        onSettled();
    }

    @Override
    public byte @Nullable [] readRecord(final long index) {
        if (index > writtenIndex || imageWithoutRecord(writtenIndex) != null) {
            return null;
        }
        final byte[] both = stored(index).array();
        return Arrays.copyOfRange(both, Long.BYTES + emptyImage.length, both.length);
    }

    /** Returns a record of the service, positioned after its index. */
    private ByteBuffer stored(final long index) {
        final ByteBuffer both = checked(
                "readRecord",
                () -> ByteBuffer.wrap(Objects.requireNonNullElse(machine.readRecord(index), new byte[0])));
        final long found = both.remaining() < Long.BYTES + emptyImage.length ? 0 : both.getLong();
        if (found < index || found > writtenIndex) {
            throw replicas.fail(
                    "readRecord does not return the next stored record: node=" + nodeId + ", index=" + index
                            + ", found=" + (found == 0 ? "none" : found) + ", index of the state=" + writtenIndex,
                    null);
        }
        return both;
    }

    @Override
    public void deleteRecords(final long untilIndexExclusive) {
        checked("deleteRecords", () -> {
            machine.deleteRecords(untilIndexExclusive);
            return untilIndexExclusive;
        });
    }

    @Override
    public Checkpoint beginCheckpoint(final Path simulated) throws IOException {
        finishCheckpoint();
        final Path real = folders.newPath();
        unfinished = checked("beginCheckpoint", () -> machine.beginCheckpoint(real));
        final long index = writtenIndex;
        replicas.images().putIfAbsent(index, ownImage(hash()));
        return () -> {
            finishCheckpoint();
            writeName(simulated, real, index);
        };
    }

    final Part inRealFolder(final Part part, final long index) {
        return simulated -> writeName(
                simulated,
                checked("the part of a split", () -> {
                    final Path real = folders.newPath();
                    part.write(real);
                    return real;
                }),
                index);
    }

    private void writeName(final Path simulated, final Path real, final long index) throws IOException {
        disk.createDirectories(simulated);
        try (DiskFile file = disk.create(simulated.resolve(NAME_FILE))) {
            file.write(0, StandardCharsets.UTF_8.encode(real.getFileName() + " " + index));
        }
    }

    @Override
    public void delete() throws IOException {
        machine.delete();
    }

    private void finishCheckpoint() {
        final Checkpoint checkpoint = unfinished;
        unfinished = null;
        if (checkpoint != null) {
            checked("a checkpoint", () -> {
                checkpoint.finish();
                return checkpoint;
            });
        }
    }

    @Override
    public long restore(final Path simulated) throws IOException {
        if (disk.list(simulated).isEmpty()) {
            return restore(Files.createDirectory(folders.newPath()), 0);
        }
        try (DiskFile file = disk.openToRead(simulated.resolve(NAME_FILE))) {
            final byte[] text = new byte[(int) file.size()];
            file.read(0, ByteBuffer.wrap(text));
            final String[] words = new String(text, StandardCharsets.UTF_8).split(" ", -1);
            return restore(folders.resolve(words[0]), Long.parseLong(words[1]));
        }
    }

    private long restore(final Path checkpoint, final long index) {
        final long found = checked("restore", () -> machine.restore(checkpoint));
        if (found != index) {
            throw replicas.fail(
                    "a restored checkpoint has another index: node=" + nodeId + ", expected=" + index + ", found="
                            + found + "\na checkpoint must contain exactly the state at the call of beginCheckpoint",
                    null);
        }
        return load("a checkpoint was restored", index);
    }

    private <T> T checked(final String what, final Callable<T> call) {
        replicas.check();
        try {
            return call.call();
        } catch (final Exception e) {
            throw replicas.fail(what + " throws " + e + ": node=" + nodeId + ", index=" + writtenIndex, e);
        }
    }

    @Override
    public void close() {
        if (!isClosed) {
            isClosed = true;
            super.close();
        }
    }

    /** A machine on disk that uses the clock of the cluster. */
    static final class TimedOnDisk extends DiskServiceMachine implements TimedStateMachine {
        TimedOnDisk(
                final int nodeId,
                final boolean isPrevious,
                final StateMachine registers,
                final DiskStateMachine machine,
                final Replicas<?, ?, ?> replicas,
                final Disk disk) {
            super(nodeId, isPrevious, registers, machine, replicas, disk);
        }
    }
}
