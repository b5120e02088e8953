package io.balsa.simulation.safety;

import io.balsa.codec.sbe.peer.AppendReplyDecoder;
import io.balsa.codec.sbe.peer.PlacementCallDecoder;
import io.balsa.codec.sbe.peer.VoteReplyDecoder;
import io.balsa.codec.sbe.peer.VoteRequestDecoder;
import io.balsa.network.MessageList;
import io.balsa.network.PeerMessage;
import io.balsa.simulation.Moment;
import io.balsa.simulation.Moments;
import io.balsa.simulation.RunTrace;
import io.balsa.simulation.SimScheduler;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.network.MessageText;
import io.balsa.simulation.network.MessageWatch;
import io.balsa.simulation.network.SimMessage;
import java.util.function.IntFunction;
import org.agrona.DirectBuffer;

/**
 * Extracts the promises in the messages between nodes: votes and acknowledged entries.
 *
 * <p>Threading: one thread.
 */
public final class PromiseReader implements MessageWatch {
    public static final String PROPERTY = "every message makes sense";

    private final SimScheduler scheduler;
    private final IntFunction<Checkers> checkersOf;
    private final Moments moments;
    private final RunTrace trace;
    private final SnapshotWatch snapshots;
    private final VoteRequestDecoder voteRequest = new VoteRequestDecoder();
    private final VoteReplyDecoder voteReply = new VoteReplyDecoder();
    private final AppendReplyDecoder appendReply = new AppendReplyDecoder();
    private final MessageText text = new MessageText();

    public PromiseReader(
            final SimScheduler scheduler,
            final IntFunction<Checkers> checkersOf,
            final Moments moments,
            final SnapshotWatch snapshots,
            final RunTrace trace) {
        this.snapshots = snapshots;
        this.scheduler = scheduler;
        this.checkersOf = checkersOf;
        this.moments = moments;
        this.trace = trace;
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public void onSend(final SimMessage message) {
        final int templateId = PeerMessage.templateId(message.buffer(), 0);
        final Checkers checkers = checkersOf.apply(PeerMessage.groupId(message.buffer(), 0, message.length()));
        // The group id of such a call only names the loop that gets it.
        if (templateId != PlacementCallDecoder.TEMPLATE_ID) {
            checkers.onMessage(scheduler.nowNs());
        }
        if (templateId == VoteReplyDecoder.TEMPLATE_ID) {
            onVoteReply(message, checkers);
        } else if (templateId == AppendReplyDecoder.TEMPLATE_ID) {
            onAppendReply(message, checkers);
        } else if (templateId == VoteRequestDecoder.TEMPLATE_ID) {
            onVoteRequest(message);
        } else if (MessageList.isList(message.buffer(), 0, message.length())) {
            MessageList.forEachRow(message.from(), message.buffer(), 0, message.length(), this::onRow);
        } else {
            snapshots.onSend(templateId, message);
        }
        if (trace != RunTrace.NONE) {
            show(message);
        }
    }

    private boolean onRow(final int from, final DirectBuffer row, final int offset, final int length) {
        checkersOf.apply(PeerMessage.groupId(row, offset, length)).onMessage(scheduler.nowNs());
        return true;
    }

    private void show(final SimMessage message) {
        text.read(message);
        trace.onSend(
                scheduler.nowNs(), message.id(), message.from(), message.to(), text.type(), text.term(), text.detail());
        trace.onFields(message.id(), text.fields());
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public void onEcho(final SimMessage message) {
        if (trace != RunTrace.NONE) {
            trace.onEcho(scheduler.nowNs());
            show(message);
        }
    }

    private void onVoteRequest(final SimMessage message) {
        voteRequest.wrap(
                message.buffer(),
                PeerMessage.BLOCK_OFFSET,
                VoteRequestDecoder.BLOCK_LENGTH,
                VoteRequestDecoder.SCHEMA_VERSION);
        if (!voteRequest.flags().preVote()) {
            moments.on(Moment.CAMPAIGN, message.from());
        }
    }

    private void onVoteReply(final SimMessage message, final Checkers checkers) {
        voteReply.wrap(
                message.buffer(),
                PeerMessage.BLOCK_OFFSET,
                VoteReplyDecoder.BLOCK_LENGTH,
                VoteReplyDecoder.SCHEMA_VERSION);
        if (!voteReply.flags().granted()) {
            return;
        }
        if (voteReply.flags().preVote()) {
            moments.on(Moment.PRE_VOTE, message.to());
        } else {
            moments.on(Moment.VOTE, message.from());
            checkers.quorum().onVote(message.from(), voteReply.term(), message.to());
            checkers.electionSafety().onVote(message.from(), voteReply.term(), message.to());
            checkers.monotonicCommit().onTermTold(message.from(), voteReply.term());
        }
    }

    private void onAppendReply(final SimMessage message, final Checkers checkers) {
        appendReply.wrap(
                message.buffer(),
                PeerMessage.BLOCK_OFFSET,
                AppendReplyDecoder.BLOCK_LENGTH,
                AppendReplyDecoder.SCHEMA_VERSION);
        if (!appendReply.flags().rejected()) {
            moments.on(Moment.ACKNOWLEDGED, message.from());
            checkers.monotonicCommit().onTermTold(message.from(), appendReply.term());
            checkers.durability().onTold(message.from(), appendReply.index());
        }
    }

    @Override
    public void onDeliver(final SimMessage message) {
        trace.onDeliver(scheduler.nowNs(), message.id());
    }

    @Override
    public void onLose(final SimMessage message, final String reason) {
        trace.onLose(scheduler.nowNs(), message.id(), reason);
    }

    @Override
    public void onRefused(final SimMessage message) {
        text.read(message);
        throw new SimViolation(
                PROPERTY,
                "node=" + message.to() + " refuses a message of node=" + message.from() + ": " + text.type() + " "
                        + text.detail());
    }
}
