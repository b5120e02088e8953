package io.balsa.typed;

import io.balsa.client.request.RejectionText;
import io.balsa.monitoring.Logs;
import io.balsa.statemachine.CommandRejectedException;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.StateMachine;
import java.lang.System.Logger.Level;
import java.nio.ByteOrder;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The bytes of a command: the command version that it needs, followed by the codec's bytes. The documentation of this package shows the
 * layout.
 *
 * <p>The text of a rejection is part of the replicated state, so all releases must use the same text.
 */
final class CommandBytes {
    static final int HEAD_LENGTH = Short.BYTES;

    private static final System.Logger LOG = Logs.named("io.balsa.typed");
    private static final AtomicLong UNREADABLE = new AtomicLong();

    private CommandBytes() {}

    static <C> byte[] encode(final Codecs<C, ?, ?> codecs, final C command) {
        final int version = codecs.neededVersion().applyAsInt(command);
        if (version < 0 || version > StateMachine.MAX_COMMAND_VERSION) {
            throw new IllegalArgumentException("the version that the command needs is out of range: version=" + version
                    + "; use 0 to " + StateMachine.MAX_COMMAND_VERSION);
        }
        final byte[] bytes = Values.encodeAfter(HEAD_LENGTH, codecs.commands(), command);
        bytes[0] = (byte) version;
        bytes[1] = (byte) (version >>> Byte.SIZE);
        return bytes;
    }

    /**
     * Returns the command of an entry.
     *
     * @throws CommandRejectedException if its version is not active, or if the codec cannot decode the command
     */
    static <C> C decode(final Codecs<C, ?, ?> codecs, final CommittedCommand entry) {
        if (entry.length() < HEAD_LENGTH) {
            throw unreadable();
        }
        final int version = Short.toUnsignedInt(entry.buffer().getShort(entry.offset(), ByteOrder.LITTLE_ENDIAN));
        if (version > entry.version()) {
            throw new CommandRejectedException(RejectionText.ofVersion(version, entry.version()));
        }
        try {
            return codecs.commands()
                    .decodeFrom(entry.buffer(), entry.offset() + HEAD_LENGTH, entry.length() - HEAD_LENGTH);
        } catch (final Exception e) {
            // Catch checked exceptions, too. A codec that is written in Kotlin, for example, can throw them.
            warn(entry.index(), e);
            final CommandRejectedException rejection = unreadable();
            // Keep the cause. The node inspects the cause, and stops if the cause is an error of this machine, such as
            // a lack of memory.
            rejection.initCause(e);
            throw rejection;
        }
    }

    private static CommandRejectedException unreadable() {
        return new CommandRejectedException(
                "the service cannot read this command; send it with a TypedClient that has the codecs of the service");
    }

    /**
     * Logs an unreadable command. A client may repeat such commands forever, so only some of them are logged: the 1st, 2nd, 4th, 8th, and
     * so on.
     */
    private static void warn(final long index, final Exception cause) {
        if (Long.bitCount(UNREADABLE.incrementAndGet()) == 1) {
            LOG.log(
                    Level.WARNING,
                    "a command could not be read, and was rejected: index=" + index
                            + "; check whether other nodes run a newer build that can read the command."
                            + " If so, the state of this node now differs from theirs: replace the data of this"
                            + " node. To prevent this, declare the version of each new command with Codecs.needing",
                    cause);
        }
    }
}
