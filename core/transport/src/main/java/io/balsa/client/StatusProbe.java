package io.balsa.client;

import io.balsa.client.connection.AddressTurns;
import io.balsa.client.connection.MemberList;
import io.balsa.client.connection.MessageReader;
import io.balsa.client.connection.NodeConnection;
import io.balsa.client.connection.Welcome;
import io.balsa.client.connection.WrongPort;
import io.balsa.client.hosts.HostDesk;
import io.balsa.client.hosts.ToolEnvironment;
import io.balsa.client.request.RequestEncoder;
import io.balsa.client.request.WaitReason;
import io.balsa.codec.ClientFrame;
import io.balsa.codec.sbe.client.ClientRefusedDecoder;
import io.balsa.codec.sbe.client.ClientWelcomeDecoder;
import io.balsa.codec.sbe.client.LeaderChangeDecoder;
import io.balsa.codec.sbe.client.MessageHeaderDecoder;
import io.balsa.codec.sbe.client.PongDecoder;
import io.balsa.codec.sbe.client.RefusalReason;
import io.balsa.codec.sbe.client.ReplyDecoder;
import io.balsa.codec.sbe.client.StatusReplyDecoder;
import io.balsa.link.MemberAddress;
import io.balsa.link.MemberLookup;
import io.balsa.link.Settings;
import io.balsa.monitoring.TimeDistribution;
import io.balsa.tls.TlsConfig;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.spi.SelectorProvider;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Requests the status of one node over a separate connection. Works whether or not the cluster has a leader.
 *
 * <p>{@link #ask(String, long, Duration)} sends a single request. To send requests repeatedly, reuse a probe object.
 * The probe keeps its connection open, so the node does not have to accept a new connection each time.
 *
 * <p>If a name has several addresses, the probe stays with the first one that answers, as long as the name has it.
 *
 * <p>Threading: one thread at a time; the calls block.
 */
public final class StatusProbe implements AutoCloseable {
    private static final Consumer<SelectionKey> NO_ACTION = key -> {};
    private static final int BUFFER_BYTES = 2 * ClientFrame.MAX_CONTROL_LENGTH;
    private static final long CORRELATION_ID = 1;
    /** Maximum length of an answer. Even an answer with a piece of a snapshot file is shorter than this. */
    private static final int MOST_BYTES = 1 << 20;

    private final ToolEnvironment tools = ToolEnvironment.current();
    private final MemberAddress address;
    private final long clusterId;
    private final Selector selector;
    private final NodeConnection connection;
    private final MemberLookup lookup;
    private final RequestEncoder encoder = new RequestEncoder();
    private final MessageReader messages;
    private int groupId = ClientFrame.NO_GROUP;
    private long foundClusterId;
    private boolean hasGroups;
    private HostDesk.@Nullable Answer hostAnswer;
    private boolean greeted;
    /** Whether the node has sent anything over this connection. */
    private boolean heard;

    /** The addresses of the name at the last lookup. */
    private List<InetSocketAddress> found = List.of();
    /** The addresses that have not answered the current request. */
    private final List<InetSocketAddress> silent = new ArrayList<>();

    private @Nullable InetSocketAddress dialed;
    private @Nullable InetSocketAddress answering;

    private String memberList = "";
    private String foundingReason = "";
    private @Nullable StatusReport report;
    private Map<String, Long> waitsNs = Map.of();
    private int impairmentCode = -1;
    /** Body of the last reply. */
    private byte @Nullable [] body;

    private StatusProbe(final MemberAddress address, final long clusterId, final Selector selector) {
        this.address = address;
        this.clusterId = clusterId;
        this.selector = selector;
        connection = new NodeConnection(selector, BUFFER_BYTES);
        messages = new MessageReader(connection.receiveBuffer(), this::onMessage);
        messages.largestFrame(MOST_BYTES);
        lookup = new MemberLookup(MemberAddress::resolveAll, selector::wakeup);
    }

    /**
     * Creates a probe, which connects at the first request.
     *
     * @param address client address of the node, {@code host:port}
     * @param clusterId id of the expected cluster, 0 for any
     * @throws IllegalArgumentException if the text is not an address, or the system properties for {@link TlsConfig#ofSystemProperties} are
     *     invalid
     * @throws ClientException if the system cannot open a selector
     */
    public static StatusProbe of(final String address, final long clusterId) {
        return of(address, clusterId, TlsConfig.ofSystemProperties().over(SelectorProvider.provider()));
    }

    /**
     * Creates a probe that gets its sockets from the given provider.
     *
     * @hidden only Balsa's own modules use it
     */
    public static StatusProbe of(final String address, final long clusterId, final SelectorProvider sockets) {
        final MemberAddress parsed = MemberAddress.parse(address);
        try {
            return new StatusProbe(parsed, clusterId, sockets.openSelector());
        } catch (final IOException e) {
            throw new ClientException(
                    "the request to the node failed: address=" + address + ", reason=" + e.getMessage(), e);
        }
    }

    /**
     * Connects, requests the status and disconnects.
     *
     * @param address client address of the node, {@code host:port}
     * @param clusterId id of the expected cluster, 0 for any
     * @param timeout total time for the call, 1 ms to 1 day
     * @throws ConnectionRefusedException if the node belongs to another cluster or serves too many clients
     * @throws ClientException if the node does not answer in time, or the thread is interrupted; the interrupt flag stays set
     */
    public static StatusReport ask(final String address, final long clusterId, final Duration timeout) {
        try (StatusProbe probe = of(address, clusterId)) {
            return probe.ask(timeout);
        }
    }

    /**
     * Requests the status. Connects first if there is no connection, or if it broke since the last request.
     *
     * @param timeout time limit, 1 ms to 1 day
     * @throws ConnectionRefusedException if the node belongs to another cluster or serves too many clients
     * @throws ClientException if the node does not answer in time, or the thread is interrupted; the interrupt flag stays set
     */
    public StatusReport ask(final Duration timeout) {
        report = null;
        ask(timeout, () -> encoder.statusRequest(connection.sendBuffer(), CORRELATION_ID), () -> report != null);
        return Objects.requireNonNull(report);
    }

    /** Addresses the following requests to the replica of one group on a {@code RaftHost}. */
    public void group(final int id) {
        groupId = id;
        disconnect();
    }

    /**
     * Sets the credentials that allow this client to administer the cluster, see {@link ClientConfig.Builder#credentials}. They are sent
     * with requests for snapshots.
     */
    public void credentials(final byte[] credentials) {
        encoder.credentials(ClientConfig.checkedCredentials(credentials));
    }

    /**
     * Requests a snapshot that contains everything the cluster has acknowledged so far. Does not wait until the snapshot is written.
     *
     * @param timeout time limit, 1 ms to 1 day. In this time, the node must get the commit index from the leader and apply the log up to
     *     that index
     * @return index of the snapshot, as in {@link SnapshotPromise#index}
     * @throws RequestRejectedException if this client may not administer the cluster, see {@link #credentials}
     * @throws ClientException if the node does not answer in time, knows no leader, or cannot reach it; the message contains the reason
     */
    public long askForSnapshot(final Duration timeout) {
        return askForBody(timeout, () -> encoder.takeSnapshot(connection.sendBuffer(), CORRELATION_ID))
                .getLong();
    }

    /**
     * Requests a piece of a snapshot file of the node.
     *
     * @param index index of the snapshot, as in {@link StatusReport#snapshotIndex}
     * @param offset offset in the file, in bytes
     * @param timeout time limit, 1 ms to 1 day
     * @throws RequestRejectedException if this client may not administer the cluster, see {@link #credentials}
     * @throws ClientException if the node does not answer in time, cannot read the file, or no longer keeps it; the message contains the
     *     reason
     */
    public SnapshotPiece readSnapshot(final long index, final long offset, final Duration timeout) {
        final ByteBuffer answer =
                askForBody(timeout, () -> encoder.readSnapshot(connection.sendBuffer(), CORRELATION_ID, index, offset));
        final long fileLength = answer.getLong();
        return new SnapshotPiece(fileLength, answer.slice());
    }

    /**
     * Returns the client addresses of the other members, as {@code host:port} by node id. The node reported them when this probe last
     * connected. Empty before the first request, and for a node of an older release.
     */
    public SortedMap<Integer, String> otherMembers() {
        final SortedMap<Integer, String> addresses = new TreeMap<>();
        MemberList.of(memberList).forEach((nodeId, member) -> addresses.put(nodeId, member.toString()));
        return addresses;
    }

    /** Returns the ids of the members for which the node has no address. {@link #otherMembers} does not contain these members. */
    public List<Integer> membersWithoutAddress() {
        return MemberList.withoutAddress(memberList);
    }

    /** Returns whether the node has shown that it is a {@code RaftHost}, in its welcome or by refusing group 0. */
    public boolean hasGroups() {
        return hasGroups;
    }

    /** Returns an address that leads only to the node that has answered. A name with several nodes may lead to another one next time. */
    String answeringAddress() {
        final InetSocketAddress node = Objects.requireNonNull(answering);
        if (found.stream().allMatch(other -> other.equals(node) || !AddressTurns.isSameVersion(node, other))) {
            return address.toString();
        }
        final String host = node.getAddress().getHostAddress();
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + node.getPort();
    }

    /**
     * Returns why the node could not serve at its last status, and what to do. Returns an empty text if it could serve.
     *
     * @hidden only the command line uses it
     */
    public String impairment() {
        final Impairment.Cause[] causes = Impairment.Cause.values();
        return impairmentCode < 0
                ? ""
                : impairmentCode < causes.length ? causes[impairmentCode].explanation() : "cannot serve";
    }

    /**
     * Returns what a node or host without data waited for when this probe last connected, or an empty text.
     *
     * @hidden only the command line uses it
     */
    public String foundingReason() {
        return foundingReason;
    }

    /**
     * Returns for how long requests had waited in the node at its last status, by the name of the reason.
     *
     * @hidden only the command line and the benchmarks use it
     */
    public Map<String, Long> waitsNs() {
        return waitsNs;
    }

    private static Map<String, Long> waitsOf(final StatusReplyDecoder reply, final int blockLength) {
        final Map<String, Long> found = new LinkedHashMap<>();
        for (final WaitReason reason : WaitReason.OF_NODE) {
            if (holds(blockLength, StatusReplyDecoder.waitsNsEncodingOffset(), (reason.ordinal() + 1) * Long.BYTES)) {
                found.put(reason.label(), reply.waitsNs(reason.ordinal()));
            }
        }
        return found;
    }

    long foundClusterId() {
        return foundClusterId;
    }

    HostDesk.Answer askHost(final byte[] call, final Duration timeout) {
        hostAnswer = null;
        ask(
                timeout,
                () -> encoder.hostRequest(connection.sendBuffer(), CORRELATION_ID, call),
                () -> hostAnswer != null);
        return Objects.requireNonNull(hostAnswer);
    }

    private ByteBuffer askForBody(final Duration timeout, final Runnable question) {
        body = null;
        ask(timeout, question, () -> body != null);
        return ByteBuffer.wrap(Objects.requireNonNull(body)).order(ByteOrder.LITTLE_ENDIAN);
    }

    private void ask(final Duration timeout, final Runnable question, final BooleanSupplier isAnswered) {
        final long timeoutNs = Settings.nanosOfMillis("timeoutMs", timeout.toMillis());
        final long deadlineNs = tools.nanoTime() + timeoutNs;
        try {
            askEachAddress(deadlineNs, question, isAnswered);
        } catch (final IOException e) {
            throw new ClientException(
                    "the request to the node failed: address=" + address + ", reason=" + e.getMessage(), e);
        }
        if (!isAnswered.getAsBoolean()) {
            throw new ClientException("the request to the node failed: address=" + address
                    + ", reason=no answer within " + TimeUnit.NANOSECONDS.toMillis(timeoutNs) + " ms");
        }
    }

    /** Throws the first failure if no address answers. */
    private void askEachAddress(final long deadlineNs, final Runnable question, final BooleanSupplier isAnswered)
            throws IOException {
        silent.clear();
        IOException failure = null;
        do {
            try {
                askAgainIfCut(deadlineNs, question, isAnswered);
            } catch (final IOException e) {
                failure = failure == null || heard ? e : failure;
            }
            if (dialed != null) {
                silent.add(dialed);
            }
        } while (!isAnswered.getAsBoolean() && !candidates().isEmpty() && tools.nanoTime() - deadlineNs < 0);
        if (failure != null && !isAnswered.getAsBoolean()) {
            throw failure;
        }
    }

    /** Returns the addresses that the current request may still try. */
    private List<InetSocketAddress> candidates() {
        final List<InetSocketAddress> left =
                new ArrayList<>(answering != null && found.contains(answering) ? List.of(answering) : found);
        left.removeAll(silent);
        return left;
    }

    /** Connects, and returns the time by which the node must greet. Each other machine of the name keeps an equal share of the time. */
    private long dial(final List<InetSocketAddress> addresses, final long deadlineNs) throws IOException {
        found = addresses;
        final List<InetSocketAddress> left = candidates();
        final InetSocketAddress next = (left.isEmpty() ? found : left).get(0);
        dialed = next;
        heard = false;
        connection.open(next);
        int shares = 1;
        for (int i = 1; i < left.size(); i++) {
            shares += AddressTurns.isSameVersion(next, left.get(i)) ? 1 : 0;
        }
        final long nowNs = tools.nanoTime();
        return nowNs + (deadlineNs - nowNs) / shares;
    }

    /**
     * Sends the request. Repeats the request on a new connection in two cases. In the first case, the node has closed
     * the old connection, because the connection was idle or the node was restarted. In the second case, the node has
     * sent nothing on a new connection, perhaps because the node does not use TLS yet. If TLS is optional, the next
     * connection is then made without TLS.
     */
    private void askAgainIfCut(final long deadlineNs, final Runnable question, final BooleanSupplier isAnswered)
            throws IOException {
        for (int repeats = greeted ? 2 : 1; repeats >= 0; repeats--) {
            final boolean wasKept = greeted;
            try {
                askOnce(deadlineNs, question, isAnswered);
                return;
            } catch (final IOException e) {
                if (repeats == 0 || (heard && !wasKept) || tools.nanoTime() - deadlineNs >= 0) {
                    throw e;
                }
            }
        }
    }

    /** Sends the request and waits for the answer until the deadline. */
    private void askOnce(final long deadlineNs, final Runnable question, final BooleanSupplier isAnswered)
            throws IOException {
        try {
            boolean isOpen = greeted;
            long greetByNs = deadlineNs;
            if (greeted) {
                question.run();
                connection.flush();
            }
            long leftMs = TimeUnit.NANOSECONDS.toMillis(deadlineNs - tools.nanoTime());
            while (!isAnswered.getAsBoolean() && leftMs > 0) {
                if (Thread.currentThread().isInterrupted()) {
                    // Stop here: a selector does not wait while its thread is interrupted, so the loop would spin.
                    throw new ClientException("interrupted while asking a node: address=" + address);
                }
                final List<InetSocketAddress> addresses = isOpen ? null : lookup.find(address);
                if (addresses != null) {
                    greetByNs = dial(addresses, deadlineNs);
                    isOpen = true;
                    leftMs = Math.max(1, TimeUnit.NANOSECONDS.toMillis(greetByNs - tools.nanoTime()));
                }
                connection.updateInterest();
                selector.select(NO_ACTION, leftMs);
                if (isOpen && !greeted && connection.finishConnect()) {
                    greeted = true;
                    encoder.hello(connection.sendBuffer(), clusterId, groupId);
                    question.run();
                }
                if (greeted) {
                    connection.flush();
                    receive();
                }
                leftMs = TimeUnit.NANOSECONDS.toMillis((heard ? deadlineNs : greetByNs) - tools.nanoTime());
            }
        } finally {
            if (!isAnswered.getAsBoolean()) {
                lookup.onFailed(address, tools.nanoTime());
                disconnect();
            }
        }
    }

    /**
     * Disconnects; called after each failure. Otherwise, a late answer could be mistaken for the answer to the next
     * request.
     */
    private void disconnect() {
        greeted = false;
        connection.close();
    }

    /** Disconnects. */
    @Override
    public void close() {
        disconnect();
        CloseHelper.quietClose(selector);
    }

    private void receive() throws IOException {
        if (connection.receive() < 0) {
            throw new IOException(heard ? "closed by the node" : NodeConnection.NO_GREETING);
        }
        final WrongPort wrongPort = heard ? null : connection.wrongPort();
        if (wrongPort != null) {
            throw new IOException(wrongPort.text());
        }
        messages.read();
    }

    private boolean onMessage(
            final MessageHeaderDecoder header, final DirectBuffer buffer, final int offset, final int length)
            throws IOException {
        heard = true;
        answering = dialed;
        switch (header.templateId()) {
            case ClientRefusedDecoder.TEMPLATE_ID -> {
                final ClientRefusedDecoder refused =
                        new ClientRefusedDecoder().wrap(buffer, offset, header.blockLength(), header.version());
                hasGroups |= groupId <= 0 && refused.reasonRaw() >= RefusalReason.UNKNOWN_GROUP.value();
                throw new ConnectionRefusedException("refused by " + address + ": " + refused.reasonText());
            }
            case StatusReplyDecoder.TEMPLATE_ID -> {
                final StatusReplyDecoder reply =
                        new StatusReplyDecoder().wrap(buffer, offset, header.blockLength(), header.version());
                final StatusReport received = decode(reply, header.blockLength());
                impairmentCode =
                        holds(header.blockLength(), StatusReplyDecoder.impairmentEncodingOffset(), Integer.BYTES)
                                ? reply.impairment() - 1
                                : -1;
                waitsNs = waitsOf(reply, header.blockLength());
                connection.checkCertificate(received.clusterId(), received.nodeId());
                report = received;
            }
            case ReplyDecoder.TEMPLATE_ID -> onReply(header, buffer, offset, length);
            case ClientWelcomeDecoder.TEMPLATE_ID -> {
                final Welcome welcome = Welcome.read(header, buffer, offset, length);
                connection.checkCertificate(welcome.clusterId(), welcome.nodeId());
                foundClusterId = welcome.clusterId();
                hasGroups = welcome.hasGroups();
                memberList = welcome.members();
                foundingReason = welcome.foundingReason();
            }
            case LeaderChangeDecoder.TEMPLATE_ID, PongDecoder.TEMPLATE_ID -> {}
            default -> throw new IOException("unexpected message: templateId=" + header.templateId());
        }
        return true;
    }

    private void onReply(
            final MessageHeaderDecoder header, final DirectBuffer buffer, final int offset, final int length)
            throws IOException {
        final int status = new ReplyDecoder()
                .wrap(buffer, offset, header.blockLength(), header.version())
                .status();
        final byte[] bytes = new byte[length - header.blockLength()];
        buffer.getBytes(offset + header.blockLength(), bytes);
        if (groupId == ClientFrame.HOST) {
            hostAnswer = new HostDesk.Answer(
                    Objects.requireNonNullElse(ResponseStatus.find(status), ResponseStatus.QUERY_FAILED), bytes);
            return;
        }
        if (status != ResponseStatus.OK.code()) {
            final int textOffset = offset + header.blockLength();
            final String reason = buffer.getStringWithoutLengthUtf8(textOffset, length - header.blockLength());
            if (status == ResponseStatus.CHANGE_REFUSED.code()) {
                throw new RequestRejectedException("rejected by " + address + ": " + reason);
            }
            throw new IOException("answered " + ResponseStatus.find(status) + " " + reason);
        }
        if (bytes.length < Long.BYTES) {
            throw new IOException("answer too short: bytes=" + bytes.length);
        }
        body = bytes;
    }

    /**
     * Returns whether the fixed-length SBE block of a message contains a field. The suite also asks the nodes of kept baselines,
     * which may send a shorter block.
     */
    private static boolean holds(final int blockLength, final int fieldOffset, final int fieldLength) {
        return blockLength >= fieldOffset + fieldLength;
    }

    private static StatusReport decode(final StatusReplyDecoder reply, final int blockLength) {
        final boolean hasZone = holds(blockLength, StatusReplyDecoder.needsTwoZonesEncodingOffset(), Integer.BYTES);
        final boolean hasVoters = holds(blockLength, StatusReplyDecoder.witnessCountEncodingOffset(), Integer.BYTES);
        return new StatusReport(
                reply.clusterId(),
                reply.nodeId(),
                reply.role(),
                reply.term(),
                reply.leaderId(),
                reply.firstIndex(),
                reply.lastIndex(),
                reply.commitIndex(),
                reply.appliedIndex(),
                reply.snapshotIndex(),
                reply.failedSnapshotIndex(),
                reply.syncMode(),
                reply.processId(),
                reply.uptimeMs(),
                reply.cpuNs(),
                reply.allocatedBytes(),
                reply.gcCount(),
                reply.syncs(),
                reply.slowSyncs(),
                reply.slowSyncNs(),
                reply.mappedBytes(),
                reply.offHeapBytes(),
                reply.commands(),
                reply.queries(),
                reply.elections(),
                reply.badPeerFrames(),
                reply.badClientFrames(),
                reply.connections(),
                reply.dataDirectory(),
                holds(blockLength, StatusReplyDecoder.logOriginEncodingOffset(), Long.BYTES) ? reply.logOrigin() : 0,
                holds(blockLength, StatusReplyDecoder.commandVersionEncodingOffset(), Integer.BYTES)
                        ? reply.commandVersion()
                        : 0,
                holds(blockLength, StatusReplyDecoder.newestCommandVersionEncodingOffset(), Integer.BYTES)
                        ? reply.newestCommandVersion()
                        : 0,
                times(reply::commitTimes, blockLength, StatusReplyDecoder.commitTimesEncodingOffset()),
                times(reply::syncTimes, blockLength, StatusReplyDecoder.syncTimesEncodingOffset()),
                holds(blockLength, StatusReplyDecoder.stateAgeNsEncodingOffset(), Long.BYTES) ? reply.stateAgeNs() : -1,
                holds(blockLength, StatusReplyDecoder.differentStateIndexEncodingOffset(), Long.BYTES)
                        ? new StateDifference(
                                reply.differentStates(), reply.equalStateIndex(), reply.differentStateIndex())
                        : StateDifference.NONE,
                hasZone ? reply.zone() : 0,
                hasZone && reply.needsTwoZones() != 0,
                holds(blockLength, StatusReplyDecoder.witnessEncodingOffset(), Integer.BYTES) && reply.witness() != 0,
                hasVoters ? reply.voterCount() : 0,
                hasVoters ? reply.witnessCount() : 0,
                holds(blockLength, StatusReplyDecoder.rejoiningEncodingOffset(), Integer.BYTES)
                        && reply.rejoining() != 0);
    }

    private static TimeDistribution times(
            final IntToLongFunction counts, final int blockLength, final int fieldOffset) {
        return holds(blockLength, fieldOffset, TimeDistribution.BUCKETS * Long.BYTES)
                ? TimeDistribution.ofCounts(IntStream.range(0, TimeDistribution.BUCKETS)
                        .mapToLong(counts)
                        .toArray())
                : TimeDistribution.EMPTY;
    }
}
