package io.balsa.node.replica.peers;

import io.balsa.codec.sbe.peer.AnnouncementDecoder;
import io.balsa.codec.sbe.peer.AnnouncementEncoder;
import io.balsa.codec.sbe.peer.AppendReplyDecoder;
import io.balsa.codec.sbe.peer.AppendReplyEncoder;
import io.balsa.codec.sbe.peer.AppendRequestDecoder;
import io.balsa.codec.sbe.peer.AppendRequestEncoder;
import io.balsa.codec.sbe.peer.ExceptionCountDecoder;
import io.balsa.codec.sbe.peer.ExceptionCountEncoder;
import io.balsa.codec.sbe.peer.HeartbeatDecoder;
import io.balsa.codec.sbe.peer.HeartbeatEncoder;
import io.balsa.codec.sbe.peer.HeartbeatReplyDecoder;
import io.balsa.codec.sbe.peer.HeartbeatReplyEncoder;
import io.balsa.codec.sbe.peer.HostBeatDecoder;
import io.balsa.codec.sbe.peer.HostBeatEncoder;
import io.balsa.codec.sbe.peer.IndexReportDecoder;
import io.balsa.codec.sbe.peer.IndexReportEncoder;
import io.balsa.codec.sbe.peer.LinkDecoder;
import io.balsa.codec.sbe.peer.LinkEncoder;
import io.balsa.codec.sbe.peer.LogOriginDecoder;
import io.balsa.codec.sbe.peer.LogOriginEncoder;
import io.balsa.codec.sbe.peer.PaceDecoder;
import io.balsa.codec.sbe.peer.PaceEncoder;
import io.balsa.codec.sbe.peer.ReadReplyDecoder;
import io.balsa.codec.sbe.peer.ReadReplyEncoder;
import io.balsa.codec.sbe.peer.ReadRequestDecoder;
import io.balsa.codec.sbe.peer.ReadRequestEncoder;
import io.balsa.codec.sbe.peer.RestDecoder;
import io.balsa.codec.sbe.peer.RestEncoder;
import io.balsa.codec.sbe.peer.SnapshotEndedDecoder;
import io.balsa.codec.sbe.peer.SnapshotEndedEncoder;
import io.balsa.codec.sbe.peer.SnapshotGoneDecoder;
import io.balsa.codec.sbe.peer.SnapshotGoneEncoder;
import io.balsa.codec.sbe.peer.SnapshotOfferDecoder;
import io.balsa.codec.sbe.peer.SnapshotOfferEncoder;
import io.balsa.codec.sbe.peer.SnapshotPartDecoder;
import io.balsa.codec.sbe.peer.SnapshotPartEncoder;
import io.balsa.codec.sbe.peer.SnapshotPullDecoder;
import io.balsa.codec.sbe.peer.SnapshotPullEncoder;
import io.balsa.codec.sbe.peer.SnapshotRequestDecoder;
import io.balsa.codec.sbe.peer.SnapshotRequestEncoder;
import io.balsa.codec.sbe.peer.StateHashDecoder;
import io.balsa.codec.sbe.peer.StateHashEncoder;
import io.balsa.codec.sbe.peer.TimeoutNowDecoder;
import io.balsa.codec.sbe.peer.TimeoutNowEncoder;
import io.balsa.codec.sbe.peer.VoteReplyDecoder;
import io.balsa.codec.sbe.peer.VoteReplyEncoder;
import io.balsa.codec.sbe.peer.VoteRequestDecoder;
import io.balsa.codec.sbe.peer.VoteRequestEncoder;
import io.balsa.codec.sbe.peer.ZoneDecoder;
import io.balsa.codec.sbe.peer.ZoneEncoder;
import io.balsa.log.LogRange;

/**
 * The codecs and scratch memory that all replicas of a loop share. A replica may send while it handles a message, so the two directions
 * share nothing.
 *
 * <p>Threading: the loop.
 */
public final class PeerCodecs {
    final MessageSender sender = new MessageSender();

    /** An origin may have to go ahead of a message that is already in {@link #sender}. */
    final MessageSender originSender = new MessageSender();

    final LogRange sentRange = new LogRange();
    final WitnessEntries sentToWitness = new WitnessEntries();
    final VoteRequestEncoder voteRequestOut = new VoteRequestEncoder();
    final VoteReplyEncoder voteReplyOut = new VoteReplyEncoder();
    final AppendRequestEncoder appendRequestOut = new AppendRequestEncoder();
    final AppendReplyEncoder appendReplyOut = new AppendReplyEncoder();
    final HeartbeatEncoder heartbeatOut = new HeartbeatEncoder();
    final HeartbeatReplyEncoder heartbeatReplyOut = new HeartbeatReplyEncoder();
    final TimeoutNowEncoder timeoutNowOut = new TimeoutNowEncoder();
    final ReadRequestEncoder readRequestOut = new ReadRequestEncoder();
    final ReadReplyEncoder readReplyOut = new ReadReplyEncoder();
    final SnapshotRequestEncoder snapshotRequestOut = new SnapshotRequestEncoder();
    final IndexReportEncoder indexReportOut = new IndexReportEncoder();
    final StateHashEncoder stateHashOut = new StateHashEncoder();
    final ExceptionCountEncoder exceptionCountOut = new ExceptionCountEncoder();
    final PaceEncoder paceOut = new PaceEncoder();
    final ZoneEncoder zoneOut = new ZoneEncoder();
    final SnapshotOfferEncoder snapshotOfferOut = new SnapshotOfferEncoder();
    final SnapshotPullEncoder snapshotPullOut = new SnapshotPullEncoder();
    final SnapshotPartEncoder snapshotPartOut = new SnapshotPartEncoder();
    final SnapshotGoneEncoder snapshotGoneOut = new SnapshotGoneEncoder();
    final SnapshotEndedEncoder snapshotEndedOut = new SnapshotEndedEncoder();
    final LogOriginEncoder logOriginOut = new LogOriginEncoder();
    final AnnouncementEncoder announcementOut = new AnnouncementEncoder();
    final HostBeatEncoder hostBeatOut = new HostBeatEncoder();
    final LinkEncoder linkOut = new LinkEncoder();
    final RestEncoder restOut = new RestEncoder();

    final MessageCheck check = new MessageCheck();
    final AppendEntries entries = new AppendEntries();
    final LogRange heldRange = new LogRange();
    final WitnessEntries storedByWitness = new WitnessEntries();
    final VoteRequestDecoder voteRequestIn = new VoteRequestDecoder();
    final VoteReplyDecoder voteReplyIn = new VoteReplyDecoder();
    final AppendReplyDecoder appendReplyIn = new AppendReplyDecoder();
    final HeartbeatDecoder heartbeatIn = new HeartbeatDecoder();
    final HeartbeatReplyDecoder heartbeatReplyIn = new HeartbeatReplyDecoder();
    final TimeoutNowDecoder timeoutNowIn = new TimeoutNowDecoder();
    final ReadRequestDecoder readRequestIn = new ReadRequestDecoder();
    final ReadReplyDecoder readReplyIn = new ReadReplyDecoder();
    final SnapshotRequestDecoder snapshotRequestIn = new SnapshotRequestDecoder();
    final IndexReportDecoder indexReportIn = new IndexReportDecoder();
    final LogOriginDecoder logOriginIn = new LogOriginDecoder();
    final StateHashDecoder stateHashIn = new StateHashDecoder();
    final AnnouncementDecoder announcementIn = new AnnouncementDecoder();
    final PaceDecoder paceIn = new PaceDecoder();
    final ZoneDecoder zoneIn = new ZoneDecoder();
    final ExceptionCountDecoder exceptionCountIn = new ExceptionCountDecoder();
    final SnapshotOfferDecoder snapshotOfferIn = new SnapshotOfferDecoder();
    final SnapshotPullDecoder snapshotPullIn = new SnapshotPullDecoder();
    final SnapshotPartDecoder snapshotPartIn = new SnapshotPartDecoder();
    final SnapshotGoneDecoder snapshotGoneIn = new SnapshotGoneDecoder();
    final SnapshotEndedDecoder snapshotEndedIn = new SnapshotEndedDecoder();
    final AppendRequestDecoder appendRequestIn = new AppendRequestDecoder();
    final HostBeatDecoder hostBeatIn = new HostBeatDecoder();
    final LinkDecoder linkIn = new LinkDecoder();
    final RestDecoder restIn = new RestDecoder();
}
