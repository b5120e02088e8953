package io.balsa.tools.data;

import io.balsa.codec.CommandFrame;
import io.balsa.codec.EntryType;
import io.balsa.codec.MembershipCodec;
import io.balsa.codec.PrintableText;
import io.balsa.codec.SessionOpenPayload;
import io.balsa.codec.SplitVerdict;
import io.balsa.codec.TermStart;
import io.balsa.codec.sbe.entry.CommandEntryDecoder;
import io.balsa.codec.sbe.entry.EventsReleaseEntryDecoder;
import io.balsa.codec.sbe.entry.EventsReleaseEntryDecoder.QueuesDecoder;
import io.balsa.codec.sbe.entry.MessageHeaderDecoder;
import io.balsa.codec.sbe.entry.SessionCloseEntryDecoder;
import io.balsa.codec.sbe.entry.SessionOpenEntryDecoder;
import io.balsa.codec.sbe.entry.TimeEntryDecoder;
import io.balsa.codec.sbe.entry.VersionEntryDecoder;
import io.balsa.log.state.Origin;
import java.time.Instant;
import java.util.StringJoiner;
import org.agrona.DirectBuffer;

/**
 * Describes a log entry in one line. Shows a command of the bundled service as text. For unknown contents, shows the first bytes.
 *
 * <p>Threading: one owner. Ownership: buffers are borrowed for the call.
 */
final class EntryText {
    private static final int HEADER_LENGTH = MessageHeaderDecoder.ENCODED_LENGTH;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final CommandEntryDecoder command = new CommandEntryDecoder();
    private final SessionOpenEntryDecoder open = new SessionOpenEntryDecoder();
    private final SessionCloseEntryDecoder close = new SessionCloseEntryDecoder();
    private final VersionEntryDecoder version = new VersionEntryDecoder();
    private final TimeEntryDecoder time = new TimeEntryDecoder();
    private final MembershipCodec membership = new MembershipCodec();
    private final BundledService service;
    private final boolean isFull;

    EntryText(final BundledService service) {
        this(service, false);
    }

    /** @param isFull whether to show long commands whole */
    EntryText(final BundledService service, final boolean isFull) {
        this.isFull = isFull;
        this.service = service;
    }

    /** Describes the payload of an entry. */
    String describe(final int type, final DirectBuffer buffer, final int offset, final int length) {
        return switch (type) {
            case EntryType.COMMAND -> command(buffer, offset, length);
            case EntryType.MEMBERSHIP -> membership(buffer, offset, length);
            case EntryType.NO_OP -> {
                final long origin = TermStart.originIn(buffer, offset, length);
                yield origin == TermStart.NO_ORIGIN
                        ? PrintableText.bytes(buffer, offset, length)
                        : "origin=" + Origin.text(origin);
            }
            case EntryType.SESSION_OPEN -> {
                if (length < SessionOpenPayload.MIN_LENGTH) {
                    yield PrintableText.bytes(buffer, offset, length);
                }
                open.wrapAndApplyHeader(buffer, offset, header);
                final String owner = SessionOpenPayload.owner(header, length);
                yield "window=" + open.window() + " maxSessions=" + open.maxSessions()
                        + (owner == null || owner.isEmpty() ? "" : " user=" + PrintableText.name(owner));
            }
            case EntryType.SESSION_CLOSE -> {
                if (length < HEADER_LENGTH + SessionCloseEntryDecoder.BLOCK_LENGTH) {
                    yield PrintableText.bytes(buffer, offset, length);
                }
                close.wrapAndApplyHeader(buffer, offset, header);
                yield "session=" + close.sessionId();
            }
            case EntryType.VERSION -> {
                if (length < HEADER_LENGTH + VersionEntryDecoder.BLOCK_LENGTH) {
                    yield PrintableText.bytes(buffer, offset, length);
                }
                version.wrapAndApplyHeader(buffer, offset, header);
                yield "commandVersion=" + version.commandVersion();
            }
            case EntryType.TIME -> {
                if (length < HEADER_LENGTH + TimeEntryDecoder.BLOCK_LENGTH) {
                    yield PrintableText.bytes(buffer, offset, length);
                }
                time.wrapAndApplyHeader(buffer, offset, header);
                yield "time=" + Instant.ofEpochMilli(time.timeMs());
            }
            case EntryType.EVENTS_RELEASE -> releases(buffer, offset, length);
            case EntryType.SPLIT_VERDICT -> {
                if (length < SplitVerdict.LENGTH) {
                    yield PrintableText.bytes(buffer, offset, length);
                }
                final SplitVerdict verdict = SplitVerdict.decode(buffer, offset, length);
                yield (verdict.isRefused() ? "refuses" : "accepts") + " index=" + verdict.index();
            }
            default -> PrintableText.bytes(buffer, offset, length);
        };
    }

    private String releases(final DirectBuffer buffer, final int offset, final int length) {
        final int headLength = HEADER_LENGTH + QueuesDecoder.HEADER_SIZE;
        final QueuesDecoder queues = length < headLength
                ? null
                : new EventsReleaseEntryDecoder()
                        .wrapAndApplyHeader(buffer, offset, header)
                        .queues();
        if (queues == null || length != headLength + queues.count() * QueuesDecoder.sbeBlockLength()) {
            return PrintableText.bytes(buffer, offset, length);
        }
        final StringJoiner text = new StringJoiner(", ");
        queues.forEach(queue -> text.add("session=" + queue.sessionId() + " before=" + queue.firstNumber()));
        return text.toString();
    }

    private String command(final DirectBuffer buffer, final int offset, final int length) {
        final int headLength = HEADER_LENGTH + CommandEntryDecoder.BLOCK_LENGTH;
        if (length < headLength) {
            return PrintableText.bytes(buffer, offset, length);
        }
        command.wrapAndApplyHeader(buffer, offset, header);
        if (command.sequence() == CommandFrame.KEEP_ALIVE) {
            return "session=" + command.sessionId() + " keep-alive";
        }
        final int at = offset + headLength;
        final int commandLength = length - headLength;
        final String what = service.describe(buffer, at, commandLength, isFull);
        return "session=" + command.sessionId() + " sequence=" + command.sequence() + " " + what;
    }

    private String membership(final DirectBuffer buffer, final int offset, final int length) {
        if (length == 0) {
            return "leave joint membership, if any";
        }
        try {
            return membership.decode(buffer, offset, length).toString();
        } catch (final IllegalArgumentException e) {
            return PrintableText.bytes(buffer, offset, length);
        }
    }
}
