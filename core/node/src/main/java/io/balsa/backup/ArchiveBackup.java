package io.balsa.backup;

import io.balsa.archive.ArchiveCheck;
import io.balsa.archive.ArchiveOwner;
import io.balsa.archive.ArchiveReport;
import io.balsa.archive.ArchiveSpan;
import io.balsa.archive.TimeMark;
import io.balsa.disk.Disk;
import io.balsa.disk.StorageException;
import io.balsa.disk.StorageIdentity;
import io.balsa.node.NodeRestore;
import io.balsa.node.restore.LogReplay;
import io.balsa.statemachine.StateMachine;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.agrona.collections.MutableReference;

/**
 * Restores the state at a chosen point in time from an archive of the log. The archive is not changed, and nodes may be writing to it.
 *
 * <pre>{@code
 * ArchiveBackup archive = ArchiveBackup.of(new FileDisk(), Path.of("/mnt/backup/balsa"), bytes -> {});
 * try (ReplayedState state = archive.atTime(MyStateMachine::new, Instant.parse("2026-12-24T17:30:00Z"))) {
 *     state.write(Path.of("backup"));
 * }
 * }</pre>
 *
 * <p>{@link NodeRestore} then creates the nodes of a new cluster from the backup.
 *
 * <p>Threading: one owner; does blocking disk I/O. Errors: {@link IllegalArgumentException} if the archive does not have the requested state,
 * and {@link StorageException} if the archive cannot be read. An {@link io.balsa.statemachine.ApplyException} is thrown if the state machine
 * fails.
 */
public final class ArchiveBackup {
    private static final long NO_LIMIT = Long.MAX_VALUE;
    /**
     * A time mark gives only an interval in which its entries were applied. A requested time inside that interval may be at most this many
     * milliseconds after the interval's start. A later time inside the interval is rejected.
     */
    private static final long MOST_DOUBT_MS = 5_000;

    private final Disk disk;
    private final LongConsumer progress;
    private final List<ArchiveReport> nodes;
    private final List<Part> parts;

    private ArchiveBackup(final Disk disk, final LongConsumer progress, final List<ArchiveReport> nodes) {
        this.disk = disk;
        this.progress = progress;
        this.nodes = nodes;
        parts = nodes.stream()
                .flatMap(node -> node.spans().stream().map(span -> new Part(node, span)))
                .toList();
    }

    /**
     * Reads and checks a whole archive.
     *
     * @param archive the {@code archive.dir} of one or more nodes, or one node's folder in that directory
     * @param progress called after each read, with the number of bytes of that read
     * @throws IllegalArgumentException if the directory contains no archive, or archives of different logs
     */
    public static ArchiveBackup of(final Disk disk, final Path archive, final LongConsumer progress) {
        final List<ArchiveReport> nodes = ArchiveCheck.of(disk, archive, progress);
        final List<ArchiveReport> known =
                nodes.stream().filter(node -> node.owner().clusterId() != 0).toList();
        for (final ArchiveReport one : known) {
            for (final ArchiveReport other : known) {
                if (one.owner().differsFrom(other.owner())) {
                    throw new IllegalArgumentException("the archive contains different logs: " + one.folder() + " has "
                            + one.owner() + ", " + other.folder() + " has " + other.owner()
                            + "; specify the folder of one node");
                }
            }
        }
        return new ArchiveBackup(disk, progress, nodes);
    }

    /**
     * Returns what the folder of each node contains.
     *
     * @hidden only the command line uses it
     */
    public List<ArchiveReport> nodes() {
        return nodes;
    }

    /**
     * Restores the state at a given time. With a {@link io.balsa.statemachine.TimedStateMachine}, the state has all commands that were
     * acknowledged up to that time. The state may also have commands that arrived up to {@code timeStepMs} later. With any other state
     * machine, the state has no command from after the given time. But it may lack commands from just before that time.
     *
     * @param stateMachines creates empty state machines. The returned state keeps one of them and closes it later; this method closes the
     *     others
     */
    public ReplayedState atTime(final Supplier<? extends StateMachine> stateMachines, final Instant time) {
        final long timeMs = time.toEpochMilli();
        final Part part = find("time=" + time, span -> span.fromMs() <= timeMs && timeMs <= span.untilMs());
        return replay(part, stateMachines, part.span().lastIndex(), timeMs);
    }

    /** Restores the state after the entry with the given index. */
    public ReplayedState atIndex(final Supplier<? extends StateMachine> stateMachines, final long index) {
        final Part part = find("index=" + index, span -> span.firstIndex() <= index && index <= span.lastIndex());
        return replay(part, stateMachines, index, NO_LIMIT);
    }

    /** Restores the newest state. Fails if the archive once had newer entries that cannot be restored, because of damage or a gap. */
    public ReplayedState newest(final Supplier<? extends StateMachine> stateMachines) {
        final long index =
                parts.stream().mapToLong(part -> part.span().lastIndex()).max().orElse(0);
        for (final ArchiveReport node : nodes) {
            if (node.highestIndex() > index) {
                throw new StorageException("the newest entries in the archive are damaged or follow a gap:" + " folder="
                        + node.folder() + "; " + choices());
            }
        }
        return atIndex(stateMachines, index);
    }

    /**
     * Returns the folder with the newest state. If several folders have that state, returns the folder with the longest history without a gap.
     *
     * @hidden only the command line uses it
     */
    public ArchiveReport fullestNode() {
        return fullest().node();
    }

    /**
     * Applies all entries in the newest span of {@link #fullestNode}, so that a tool can observe the effects of the commands. A span is a part
     * of an archive without a gap.
     *
     * @param stateMachine an empty state machine; this method closes it
     * @return the index after which entries were applied: the index of a snapshot, or 0
     * @hidden only the command line uses it
     */
    public long replayHistory(final StateMachine stateMachine) {
        final Part part = fullest();
        final ArchiveSpan.Base base = part.span().bases().get(0);
        try (LogReplay replay = load(base, stateMachine)) {
            apply(part, replay, part.span().lastIndex(), NO_LIMIT);
            return base.index();
        }
    }

    private Part fullest() {
        return parts.stream()
                .max(Comparator.comparingLong((final Part part) -> part.span().lastIndex())
                        .thenComparingLong(part -> -part.span().firstIndex()))
                .orElseThrow(() -> new StorageException("the archive cannot be read: " + choices()));
    }

    private LogReplay load(final ArchiveSpan.Base base, final StateMachine stateMachine) {
        final Path snapshot = base.snapshot();
        return snapshot == null ? new LogReplay(disk, stateMachine) : LogReplay.of(disk, snapshot, stateMachine);
    }

    private Part find(final String wanted, final Predicate<ArchiveSpan> hasIt) {
        return parts.stream()
                .filter(part -> hasIt.test(part.span()))
                .max(Comparator.comparingLong(part -> part.span().lastIndex()))
                .orElseThrow(() -> new IllegalArgumentException(
                        "the archive does not have this state: " + wanted + "; " + choices()));
    }

    private String choices() {
        return parts.isEmpty()
                ? "the archive has no state yet, or all of its states are damaged"
                : "choose from "
                        + parts.stream()
                                .map(part -> part.span().toString())
                                .distinct()
                                .collect(Collectors.joining(", or from "));
    }

    private ReplayedState replay(
            final Part part,
            final Supplier<? extends StateMachine> stateMachines,
            final long lastIndex,
            final long lastMs) {
        final LogReplay replay =
                begin(part.span(), stateMachines, lastIndex, lastMs).orElseThrow(() -> tooEarly(lastMs));
        try {
            apply(part, replay, lastIndex, lastMs);
            if (replay.appliedIndex() == 0) {
                throw tooEarly(lastMs);
            }
            final ArchiveOwner owner = part.node().owner();
            return new ReplayedState(disk, replay, new StorageIdentity(owner.clusterId(), 1, owner.origin()), progress);
        } catch (final Throwable e) {
            replay.close();
            throw e;
        }
    }

    private static IllegalArgumentException tooEarly(final long timeMs) {
        return new IllegalArgumentException("the archive begins after this time: time=" + Instant.ofEpochMilli(timeMs)
                + "; choose a later time, or an index");
    }

    /**
     * Loads the newest base (a snapshot or the empty state) that precedes the requested state. The time of a base may come from the node's
     * clock, which can differ from the cluster's clock. So this method also checks the cluster time in the loaded state.
     */
    private Optional<LogReplay> begin(
            final ArchiveSpan span,
            final Supplier<? extends StateMachine> stateMachines,
            final long lastIndex,
            final long lastMs) {
        for (int i = span.bases().size() - 1; i >= 0; i--) {
            final ArchiveSpan.Base base = span.bases().get(i);
            if (base.index() <= lastIndex && base.timeMs() <= lastMs) {
                final LogReplay replay = load(base, stateMachines.get());
                if (replay.timeMs() <= lastMs) {
                    return Optional.of(replay);
                }
                replay.close();
            }
        }
        return Optional.empty();
    }

    private void apply(final Part part, final LogReplay replay, final long lastIndex, final long lastMs) {
        final ReplayRange range = new ReplayRange(replay, lastIndex, lastMs);
        // Prefer the times in the log to the archive's time marks. They are more exact, and the same on all nodes.
        final boolean usesMarks = replay.timeMs() == 0 && lastMs < part.span().firstClockMs();
        final MutableReference<TimeMark> mark = new MutableReference<>(new TimeMark(0, 0));
        ArchiveCheck.forEachEntry(
                disk,
                part.node().folder(),
                replay.appliedIndex() + 1,
                range::isWhole,
                mark::set,
                (index, term, type, buffer, offset, length) -> {
                    if (usesMarks && range.wants(index) && mark.get().beforeMs() > lastMs) {
                        requireKnownOrder(mark.get(), index, lastMs);
                        range.end();
                    }
                    range.onEntry(index, term, type, buffer, offset, length);
                });
        if (!range.isWhole()) {
            throw new StorageException("the archive has changed while it was read: folder="
                    + part.node().folder() + ", missing index=" + (replay.appliedIndex() + 1)
                    + "; a node may have deleted its oldest files, so try again, or use a copy of the archive");
        }
    }

    private static void requireKnownOrder(final TimeMark mark, final long index, final long timeMs) {
        if (timeMs - mark.afterMs() > MOST_DOUBT_MS) {
            throw new IllegalArgumentException("the archive was behind the log at the requested time,"
                    + " so it is unknown which entries were written before that time: time="
                    + Instant.ofEpochMilli(timeMs)
                    + ", first uncertain index=" + index
                    + "; use the folder of another node, or an index, or a time at or after "
                    + Instant.ofEpochMilli(mark.beforeMs()));
        }
    }

    /** A range of archived entries, and the node whose folder contains it. */
    private record Part(ArchiveReport node, ArchiveSpan span) {}
}
