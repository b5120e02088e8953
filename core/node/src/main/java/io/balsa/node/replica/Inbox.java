package io.balsa.node.replica;

import io.balsa.codec.sbe.peer.AppendReplyDecoder;
import io.balsa.codec.sbe.peer.AppendRequestDecoder;
import io.balsa.codec.sbe.peer.ExceptionCountDecoder;
import io.balsa.codec.sbe.peer.HeartbeatDecoder;
import io.balsa.codec.sbe.peer.HeartbeatReplyDecoder;
import io.balsa.codec.sbe.peer.IndexReportDecoder;
import io.balsa.codec.sbe.peer.LogOriginDecoder;
import io.balsa.codec.sbe.peer.ReadReplyDecoder;
import io.balsa.codec.sbe.peer.ReadRequestDecoder;
import io.balsa.codec.sbe.peer.RestDecoder;
import io.balsa.codec.sbe.peer.SplitStatusDecoder;
import io.balsa.codec.sbe.peer.StateHashDecoder;
import io.balsa.codec.sbe.peer.TermHistoryDecoder;
import io.balsa.codec.sbe.peer.VoteReplyDecoder;
import io.balsa.codec.sbe.peer.VoteRequestDecoder;
import io.balsa.codec.sbe.peer.WakeDecoder;
import io.balsa.consensus.Raft;
import io.balsa.consensus.Role;
import io.balsa.network.Announcement;
import io.balsa.network.PeerMessage;
import io.balsa.node.replica.peers.PeerDispatcher;
import io.balsa.node.replica.peers.PeerReports;
import io.balsa.node.replica.peers.Peers;
import io.balsa.node.replica.turn.Agenda;
import io.balsa.node.replica.turn.Schedule;
import io.balsa.node.replica.turn.Topic;
import org.agrona.DirectBuffer;

/**
 * The entrance for everything that comes from the other members. It brings the core's clock up to date, marks the part that a message
 * concerns, and asks the loop to finish the input.
 *
 * <p>Threading: the loop.
 */
final class Inbox implements Peers.Listener {
    private final PeerDispatcher dispatcher;
    private final Raft raft;
    private final CorePace core;
    private final Agenda agenda;
    private final PeerReports reports;
    private final Schedule schedule;
    private final Peers peers;

    Inbox(
            final PeerDispatcher dispatcher,
            final Raft raft,
            final CorePace core,
            final Agenda agenda,
            final PeerReports reports,
            final GroupSeat seat) {
        this.dispatcher = dispatcher;
        this.raft = raft;
        this.core = core;
        this.agenda = agenda;
        this.reports = reports;
        schedule = seat.schedule();
        peers = seat.peers();
    }

    @Override
    public boolean onFrame(final int from, final DirectBuffer buffer, final int offset, final int length) {
        core.catchUp();
        if (length >= PeerMessage.MIN_LENGTH) {
            mark(from, PeerMessage.templateId(buffer, offset));
        }
        final boolean isValid = dispatcher.onFrame(from, buffer, offset, length);
        schedule.onInput();
        return isValid;
    }

    @Override
    public void onPartReceived(final int from, final int templateId) {
        core.catchUp();
        mark(from, templateId);
        dispatcher.onPartReceived(from, templateId);
        schedule.onInput();
    }

    private void mark(final int from, final int templateId) {
        switch (templateId) {
            case AppendRequestDecoder.TEMPLATE_ID,
                    AppendReplyDecoder.TEMPLATE_ID,
                    TermHistoryDecoder.TEMPLATE_ID,
                    HeartbeatDecoder.TEMPLATE_ID,
                    HeartbeatReplyDecoder.TEMPLATE_ID,
                    RestDecoder.TEMPLATE_ID,
                    WakeDecoder.TEMPLATE_ID,
                    ReadRequestDecoder.TEMPLATE_ID,
                    ReadReplyDecoder.TEMPLATE_ID,
                    VoteRequestDecoder.TEMPLATE_ID,
                    VoteReplyDecoder.TEMPLATE_ID -> {
                // Only for the core. Its outputs mark the parts.
            }
            case IndexReportDecoder.TEMPLATE_ID -> {
                // The first report also brings the peer's command version and key.
                if (!reports.hasHeardFrom(from)) {
                    agenda.onNews();
                }
            }
            case StateHashDecoder.TEMPLATE_ID, ExceptionCountDecoder.TEMPLATE_ID -> agenda.mark(Topic.COMPARISON);
            case LogOriginDecoder.TEMPLATE_ID -> {
                agenda.mark(Topic.ORIGIN);
                agenda.mark(Topic.REPORTS);
                agenda.mark(Topic.CHILD);
            }
            case SplitStatusDecoder.TEMPLATE_ID -> {
                agenda.mark(Topic.SPLITS);
                agenda.mark(Topic.COMPARISON);
            }
            default -> agenda.onNews();
        }
    }

    @Override
    public boolean onIntroduction(final Announcement announcement) {
        return dispatcher.onIntroduction(announcement);
    }

    @Override
    public void onPeerConnected(final int peerId) {
        onNews();
        if (peers.restsLastingly(peerId)) {
            raft.rest().allowLasting(peerId);
        }
        dispatcher.onPeerConnected(peerId);
    }

    @Override
    public void onPeerDisconnected(final int peerId) {
        onNews();
        dispatcher.onPeerDisconnected(peerId);
    }

    @Override
    public void onPeerDown(final int peerId) {
        if (peerId == raft.leaderId()) {
            onNews();
            core.onLeaderDown();
        }
    }

    @Override
    public void onNews() {
        agenda.onNews();
        onTurn();
    }

    @Override
    public void onTurn() {
        core.catchUp();
        schedule.markReady();
    }

    @Override
    public boolean isCandidate() {
        return raft.role() == Role.PRE_CANDIDATE;
    }

    @Override
    public boolean isChosen() {
        final int nodeId = raft.status().config().nodeId();
        return peers.chosenCandidate(raft.membership(), nodeId) == nodeId;
    }

    @Override
    public boolean tryAnnounceCommit() {
        return core.tryAnnounceCommit();
    }

    @Override
    public boolean tryReport() {
        return reports.tryReport();
    }
}
