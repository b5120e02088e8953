package io.balsa.backup;

import io.balsa.codec.EntryFrame;
import io.balsa.codec.EntryType;
import io.balsa.codec.SessionOpenPayload;
import io.balsa.codec.sbe.entry.CommandEntryEncoder;
import io.balsa.codec.sbe.entry.MessageHeaderEncoder;
import io.balsa.codec.sbe.entry.SessionCloseEntryEncoder;
import io.balsa.codec.sbe.entry.SessionOpenEntryEncoder;
import io.balsa.codec.sbe.entry.TimeEntryEncoder;
import io.balsa.codec.sbe.entry.VersionEntryEncoder;
import io.balsa.disk.Disk;
import io.balsa.disk.StorageIdentity;
import io.balsa.node.restore.LogReplay;
import io.balsa.statemachine.TimedStateMachine;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Creates a state from commands instead of a log. This class is internal.
 *
 * <p>The state depends only on the commands, so each machine of a new cluster can create its own copy. For this reason, its clock shows the
 * earliest possible time.
 *
 * <p>Threading: one thread.
 */
public final class CommandReplay {
    private static final long TERM = 1;
    private static final long TIME_MS = 1;
    private static final int PAYLOAD = EntryFrame.HEADER_LENGTH;

    private final LogReplay replay;
    private final UnsafeBuffer frame = new UnsafeBuffer(new byte[PAYLOAD + SessionOpenPayload.MAX_LENGTH]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final long sessionId;
    private long sequence;

    private CommandReplay(final LogReplay replay, final int version) {
        this.replay = replay;
        apply(
                EntryType.VERSION,
                new VersionEntryEncoder()
                        .wrapAndApplyHeader(frame, PAYLOAD, header)
                        .commandVersion(version)
                        .limit());
        apply(
                EntryType.TIME,
                new TimeEntryEncoder()
                        .wrapAndApplyHeader(frame, PAYLOAD, header)
                        .timeMs(TIME_MS)
                        .limit());
        apply(
                EntryType.SESSION_OPEN,
                new SessionOpenEntryEncoder()
                        .wrapAndApplyHeader(frame, PAYLOAD, header)
                        .window(1)
                        .maxSessions(1)
                        .maxResponseBytes(SessionOpenPayload.FIRST_LIMIT)
                        .limit());
        sessionId = replay.appliedIndex();
    }

    /**
     * Returns the state after the commands, with the newest command version.
     *
     * @param clusterId the cluster that a backup of the state names as its writer
     * @param source gets a function that applies a command, and discards the response
     */
    public static ReplayedState of(
            final Disk disk,
            final TimedStateMachine machine,
            final long clusterId,
            final Consumer<Consumer<byte[]>> source,
            final LongConsumer progress) {
        final LogReplay replay = new LogReplay(disk, machine);
        try {
            final CommandReplay commands = new CommandReplay(replay, machine.commandVersion());
            source.accept(commands::execute);
            commands.closeSession();
            return new ReplayedState(disk, replay, new StorageIdentity(clusterId, 1, 1), progress);
        } catch (final Throwable e) {
            replay.close();
            throw e;
        }
    }

    private void execute(final byte[] command) {
        sequence++;
        frame.wrap(new byte[PAYLOAD + SessionOpenPayload.MAX_LENGTH + command.length]);
        final int start = new CommandEntryEncoder()
                .wrapAndApplyHeader(frame, PAYLOAD, header)
                .sessionId(sessionId)
                .sequence(sequence)
                .ackedSequence(sequence - 1)
                .limit();
        frame.putBytes(start, command);
        apply(EntryType.COMMAND, start + command.length);
    }

    private void closeSession() {
        apply(
                EntryType.SESSION_CLOSE,
                new SessionCloseEntryEncoder()
                        .wrapAndApplyHeader(frame, PAYLOAD, header)
                        .sessionId(sessionId)
                        .limit());
    }

    private void apply(final int type, final int end) {
        replay.onEntry(replay.appliedIndex() + 1, TERM, type, frame, 0, end - PAYLOAD);
        frame.setMemory(0, end, (byte) 0);
    }
}
