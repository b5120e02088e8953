package io.balsa.network.tcp;

import io.balsa.codec.sbe.peer.RefusedDecoder;
import io.balsa.codec.sbe.peer.WelcomeDecoder;
import io.balsa.link.MemberAddress;
import io.balsa.link.MemberLookup;
import io.balsa.monitoring.Logs;
import io.balsa.network.NetworkCounter;
import io.balsa.network.NetworkCounters;
import io.balsa.network.PeerAddress;
import io.balsa.network.PeerMessage;
import io.balsa.network.ProtocolVersions;
import io.balsa.tls.NodeCertificate;
import io.balsa.tls.TlsRecord;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a connection to one member open. It resolves the address, connects, and sends a Hello. If the connection is lost, it starts again,
 * as often as necessary.
 *
 * <pre>
 *   PAUSED --> RESOLVING --> CONNECTING --> GREETING --> ESTABLISHED
 *     ^            |             |             |              |
 *     +------------+-------------+-------------+--------------+   failed, refused, timed out, lost
 * </pre>
 *
 * <p>Only the node with the higher id sends a Hello. A node that announces its address also sends Introductions, which contain this
 * address, while it has no connection. If its id is lower than the member's, it sends only Introductions, so that the member can connect.
 * If its id is higher, it sends an Introduction directly before each Hello, so that the member can accept the Hello. So even a member that
 * has lost its disk learns this node's address from the first attempt that reaches it.
 *
 * <p>When a stable connection ends, both nodes try to connect without a pause, because a refusal shows that the member is down. A node that
 * has nothing to send opens a silent <em>probe</em> for this.
 *
 * <p>Threading: the transport's thread.
 */
final class PeerDialer implements Consumer<SelectionKey> {
    private static final Logger LOGGER = Logs.named("io.balsa.network");
    /**
     * Longest wait for the first answer of the peer's machine. The operating system repeats an unanswered connection
     * request after one second, and then at growing intervals. So after a network failure, starting a new attempt is faster than waiting
     * for the old one.
     */
    private static final long FIRST_ANSWER_NS = 2_000_000_000L;
    /**
     * Number of connection attempts with a Hello that follow each Introduction. With optional TLS, only every second attempt reaches a peer
     * without TLS. If Introduction and Hello alternated, that peer might never get a Hello.
     */
    private static final int HELLO_ATTEMPTS = 2;

    /** Attempts without a pause after a stable connection has ended. A dying process may close its port a moment after its connections. */
    private static final int QUICK_ATTEMPTS = 3;

    private enum Phase {
        PAUSED,
        RESOLVING,
        CONNECTING,
        GREETING,
        ESTABLISHED,
        FAILED
    }

    private final Selector selector;
    private final PeerLink link;
    private final Handshake handshake;
    private final MemberLookup lookup = new MemberLookup(MemberAddress::resolveAll, () -> {});
    private final TcpSettings settings;
    private final NetworkCounters counters;
    private final ReconnectBackoff backoff;
    private final HandshakeReader answer =
            new HandshakeReader(length -> length >= PeerMessage.MIN_LENGTH, Handshake.MAX_LENGTH);
    private final WelcomeDecoder welcome = new WelcomeDecoder();
    private final RefusedDecoder refused = new RefusedDecoder();

    private PeerAddress peer;
    private Phase phase = Phase.PAUSED;
    /** Whether the next attempt starts without a pause. */
    private boolean isDueNow = true;
    /** Whether the current or last attempt to connect sends an Introduction instead of a Hello. */
    private boolean isIntroducing;
    /** Number of remaining connection attempts with a Hello. After them, the dialer sends an Introduction again. */
    private int helloAttempts;

    private int quickAttempts;

    private long attempt;
    private long resumeAtNs;
    private long startedAtNs;
    /** Maximum duration of the current attempt, measured from {@code startedAtNs}. */
    private long limitNs;

    private @Nullable SocketChannel channel;
    /**
     * The last failure of a Hello, and the last failure of an Introduction. They are stored separately, so that a repeated failure is
     * logged only once, even if Hellos and Introductions alternate.
     */
    private String helloFailure = "";

    private String introductionFailure = "";

    PeerDialer(
            final Selector selector,
            final PeerAddress peer,
            final PeerLink link,
            final Handshake handshake,
            final long firstAttempt,
            final TcpSettings settings,
            final NetworkCounters counters) {
        this.selector = selector;
        this.peer = peer;
        this.link = link;
        this.handshake = handshake;
        attempt = firstAttempt;
        this.settings = settings;
        this.counters = counters;
        final long seed =
                handshake.identity().incarnation() * 31 + handshake.identity().nodeId() * 31L + peer.nodeId();
        backoff = new ReconnectBackoff(settings.reconnectMinNs(), settings.reconnectMaxNs(), seed);
    }

    /** Sets the address for later attempts. */
    void moveTo(final PeerAddress address) {
        if (!address.equals(peer)) {
            peer = address;
            if (phase != Phase.ESTABLISHED) {
                shutDown();
                phase = Phase.PAUSED;
                isDueNow = true;
                helloAttempts = 0;
            }
        }
    }

    /** Does all work that depends on time. Returns the number of actions. */
    int doWork(final long nowNs) {
        if (link.isConnected()) {
            quickAttempts = link.connectedForNs(nowNs) > settings.reconnectMaxNs() ? QUICK_ATTEMPTS : 0;
        }
        switch (phase) {
            case ESTABLISHED:
                if (!link.isConnected()) {
                    phase = Phase.FAILED;
                    return 1;
                }
                // Reset the pause between attempts only after the connection has been stable for a while.
                if (link.connectedForNs(nowNs) > settings.reconnectMaxNs()) {
                    backoff.reset();
                }
                return 0;
            case FAILED:
                lookup.onFailed(address(), nowNs);
                resumeAtNs = nowNs + (helloAttempts > 0 || isUrgent() ? 0 : backoff.nextPauseNs());
                phase = Phase.PAUSED;
                return 1;
            case PAUSED:
                return isDueNow || nowNs - resumeAtNs >= 0 ? begin() : 0;
            case RESOLVING:
                return resolve(nowNs);
            case CONNECTING, GREETING:
                if ((isIntroducing || isProbing()) && link.isConnected()) {
                    // The peer has connected meanwhile. Stop this attempt, so that it cannot report a failure later.
                    shutDown();
                    phase = Phase.PAUSED;
                    return 1;
                }
                if (nowNs - startedAtNs < limitNs) {
                    return 0;
                }
                counters.increment(NetworkCounter.HANDSHAKE_TIMEOUTS);
                fail("no answer in " + limitNs / 1_000_000 + " ms");
                return 1;
            default:
                throw new AssertionError(phase);
        }
    }

    @Override
    public void accept(final SelectionKey key) {
        final SocketChannel current = channel;
        if (current == null || !key.isValid()) {
            return;
        }
        try {
            limitNs = settings.handshakeTimeoutNs();
            if (phase == Phase.CONNECTING) {
                if (current.finishConnect()) {
                    greet(current, key);
                }
            } else {
                readAnswer(current, key);
            }
        } catch (final IOException e) {
            fail(e);
        }
    }

    void shutDown() {
        final SocketChannel current = channel;
        if (current != null) {
            channel = null;
            PeerSockets.close(current);
        }
    }

    private boolean sendsHello() {
        return peer.nodeId() < handshake.identity().nodeId();
    }

    private boolean isProbing() {
        return !sendsHello() && !isIntroducing;
    }

    private boolean isUrgent() {
        return quickAttempts > 0 && link.mayBeDown();
    }

    private int begin() {
        final boolean needsIntroduction = handshake.isAnnouncing() && !link.isConnected();
        if (!sendsHello() && !needsIntroduction && !isUrgent()) {
            return 0;
        }
        quickAttempts = Math.max(0, quickAttempts - 1);
        isDueNow = false;
        isIntroducing = needsIntroduction && helloAttempts == 0;
        helloAttempts = Math.max(0, helloAttempts - 1);
        phase = Phase.RESOLVING;
        return 1;
    }

    private MemberAddress address() {
        return new MemberAddress(peer.host(), peer.port());
    }

    private int resolve(final long nowNs) {
        final List<InetSocketAddress> found = lookup.find(address());
        if (found == null) {
            return 0;
        }
        // A member listens on one address. A refusal at another one would wrongly show that it is down.
        final InetSocketAddress address = found.get(0);
        try {
            if (address.isUnresolved()) {
                fail("unknown host");
            } else {
                connect(address, nowNs);
            }
        } catch (final IOException e) {
            fail(e);
        }
        return 1;
    }

    private void connect(final InetSocketAddress address, final long nowNs) throws IOException {
        final SocketChannel newChannel = selector.provider().openSocketChannel();
        channel = newChannel;
        attempt++;
        phase = Phase.CONNECTING;
        startedAtNs = nowNs;
        limitNs = Math.min(FIRST_ANSWER_NS, settings.handshakeTimeoutNs());
        PeerSockets.configure(newChannel, settings);
        final SelectionKey key = newChannel.register(selector, SelectionKey.OP_CONNECT, this);
        if (PeerSockets.connect(newChannel, address)) {
            greet(newChannel, key);
        }
    }

    private void greet(final SocketChannel current, final SelectionKey key) throws IOException {
        if (!isProbing()) {
            final ByteBuffer message =
                    isIntroducing ? handshake.introduction(peer.nodeId()) : handshake.hello(peer.nodeId(), attempt);
            current.write(message);
            if (message.hasRemaining()) {
                throw new IOException(
                        "could not write the whole handshake message to the socket: length=" + message.limit());
            }
        }
        helloAttempts = isIntroducing && sendsHello() ? HELLO_ATTEMPTS : 0;
        answer.clear();
        phase = Phase.GREETING;
        key.interestOps(SelectionKey.OP_READ);
    }

    private void readAnswer(final SocketChannel current, final SelectionKey key) throws IOException {
        switch (answer.readFrom(current)) {
            case INCOMPLETE -> {}
            case ENDED -> onEnded();
            case MALFORMED -> failMalformed();
            case COMPLETE -> judgeAnswer(current, key);
        }
    }

    private void onEnded() {
        if (isIntroducing || isProbing()) {
            shutDown();
            phase = Phase.FAILED;
        } else {
            fail("the connection was closed during the handshake; the peer may require TLS, so check tls.mode");
        }
    }

    private void judgeAnswer(final SocketChannel current, final SelectionKey key) {
        if (answer.is(RefusedDecoder.TEMPLATE_ID, RefusedDecoder.BLOCK_LENGTH)) {
            counters.increment(NetworkCounter.REFUSED_BY_PEER);
            // The header of a refusal has the newest version of its sender's release.
            fail(
                    answer.version() < ProtocolVersions.FIRST
                            ? "node " + peer.nodeId() + " is too old: version=" + answer.version() + ", expected="
                                    + handshake.versions() + "; " + ProtocolVersions.UPGRADE_ADVICE
                            : "refused: " + refusalText());
        } else if (sendsHello()
                && !isIntroducing
                && answer.is(WelcomeDecoder.TEMPLATE_ID, WelcomeDecoder.BLOCK_LENGTH)) {
            judgeWelcome(current, key);
        } else {
            failMalformed();
        }
    }

    private void judgeWelcome(final SocketChannel current, final SelectionKey key) {
        welcome.wrap(answer.buffer(), PeerMessage.BLOCK_OFFSET, WelcomeDecoder.BLOCK_LENGTH, answer.version());
        if (welcome.clusterId() != handshake.identity().clusterId() || welcome.nodeId() != peer.nodeId()) {
            counters.increment(NetworkCounter.BAD_HANDSHAKES);
            fail("another node answered: nodeId=" + welcome.nodeId() + ", clusterId=" + welcome.clusterId()
                    + "; check the members list");
            return;
        }
        final String mismatch = NodeCertificate.mismatch(current, welcome.clusterId(), welcome.nodeId());
        if (mismatch != null) {
            counters.increment(NetworkCounter.BAD_HANDSHAKES);
            fail(mismatch);
            return;
        }
        if (!handshake.versions().contain(welcome.version())) {
            counters.increment(NetworkCounter.BAD_HANDSHAKES);
            fail("the peer selected a version that was not offered: version=" + welcome.version() + ", offered="
                    + handshake.versions());
            return;
        }
        channel = null;
        phase = Phase.ESTABLISHED;
        helloFailure = "";
        introductionFailure = "";
        link.open(current, key, welcome.version(), welcome.incarnation(), attempt);
    }

    /** Returns the text of a refusal. Control characters are replaced, because the text comes from another machine. */
    private String refusalText() {
        refused.wrap(answer.buffer(), PeerMessage.BLOCK_OFFSET, RefusedDecoder.BLOCK_LENGTH, answer.version());
        final int textOffset =
                PeerMessage.BLOCK_OFFSET + RefusedDecoder.BLOCK_LENGTH + RefusedDecoder.reasonHeaderLength();
        if (textOffset > answer.length() || textOffset + refused.reasonLength() > answer.length()) {
            return "no readable reason";
        }
        return refused.reason().replaceAll("\\p{Cntrl}", "?");
    }

    private void failMalformed() {
        if (TlsRecord.isRejection(answer.buffer().getInt(0, ByteOrder.BIG_ENDIAN))) {
            fail("the peer requires TLS; check tls.mode of both nodes");
            return;
        }
        counters.increment(NetworkCounter.BAD_HANDSHAKES);
        fail("this address does not belong to a Balsa node; check the members list");
    }

    private void fail(final IOException e) {
        fail(String.valueOf(e.getMessage()));
        if (e instanceof ConnectException) {
            link.onRefused();
        }
    }

    private void fail(final String failure) {
        shutDown();
        phase = Phase.FAILED;
        if (isProbing()) {
            return;
        }
        counters.increment(NetworkCounter.CONNECTS_FAILED);
        final boolean isNew = !failure.equals(helloFailure) && !failure.equals(introductionFailure);
        if (isIntroducing) {
            introductionFailure = failure;
        } else {
            helloFailure = failure;
        }
        if (isNew) {
            LOGGER.log(
                    Level.WARNING,
                    "cannot connect, will keep trying: peer=" + peer.nodeId() + ", address=" + peer + ", reason="
                            + failure);
        }
    }
}
