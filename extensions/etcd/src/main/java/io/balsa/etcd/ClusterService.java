package io.balsa.etcd;

import io.balsa.client.ClientConfig;
import io.balsa.client.ClientException;
import io.balsa.client.ClusterChange;
import io.balsa.client.IndeterminateOutcomeException;
import io.balsa.codec.sbe.client.ClusterOperation;
import io.balsa.consensus.membership.Membership;
import io.balsa.etcd.ClusterMessages.ClusterMember;
import io.balsa.etcd.ClusterMessages.MemberAddRequest;
import io.balsa.etcd.ClusterMessages.MemberAddResponse;
import io.balsa.etcd.ClusterMessages.MemberListRequest;
import io.balsa.etcd.ClusterMessages.MemberPromoteRequest;
import io.balsa.etcd.ClusterMessages.MemberRemoveRequest;
import io.balsa.etcd.ClusterMessages.MemberUpdateRequest;
import io.balsa.etcd.ClusterMessages.MembersResponse;
import io.balsa.etcd.KvMessages.ResponseHeader;
import io.balsa.etcd.call.Status;
import io.balsa.monitoring.Logs;
import io.balsa.network.Announcement;
import io.balsa.node.Member;
import io.balsa.node.RaftNode;
import io.balsa.tls.TlsMode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The service {@code etcdserverpb.Cluster}: the members of the cluster.
 *
 * <p>The ids of the members are the node ids of Balsa. A new node that is not listed in the settings is first added as a learner. Until it
 * announces its address, it has no name, and the members keep the URLs of the request as its label.
 */
final class ClusterService {
    private static final System.Logger LOGGER = Logs.named(EtcdGateway.class.getName());
    private static final String NAME = "etcdserverpb.Cluster/";
    private static final String PATH = "/v3/cluster/member/";
    private static final Pattern PEER_URL = Pattern.compile("https?://[!-~&&[^/,]]+:\\d{1,5}");
    private static final int LABEL_TIMEOUT_MS = 2000;

    private final RaftNode node;
    private final StoreAccess access;
    private final AdminGate gate;
    private final Headers headers;
    private final EtcdSettings settings;
    private final BlockingCalls changes;

    /** @param changes runs changes to the cluster; each change blocks its thread until it has taken effect */
    ClusterService(
            final RaftNode node,
            final StoreAccess access,
            final AdminGate gate,
            final Headers headers,
            final EtcdSettings settings,
            final BlockingCalls changes) {
        this.node = node;
        this.access = access;
        this.gate = gate;
        this.headers = headers;
        this.settings = settings;
        this.changes = changes;
    }

    List<ApiMethod<?, ?>> methods() {
        return List.of(
                ApiMethod.unary(
                        NAME + "MemberList",
                        PATH + "list",
                        MemberListRequest.class,
                        MembersResponse.class,
                        (call, request) -> request.linearizable()
                                ? access.catchUp().thenApply(done -> members())
                                : CompletableFuture.completedFuture(members())),
                ApiMethod.unary(
                        NAME + "MemberAdd",
                        PATH + "add",
                        MemberAddRequest.class,
                        MemberAddResponse.class,
                        (call, request) -> add(call, request)),
                ApiMethod.unary(
                        NAME + "MemberRemove",
                        PATH + "remove",
                        MemberRemoveRequest.class,
                        MembersResponse.class,
                        (call, request) -> remove(call, request)),
                ApiMethod.unary(
                        NAME + "MemberPromote",
                        PATH + "promote",
                        MemberPromoteRequest.class,
                        MembersResponse.class,
                        (call, request) -> promote(call, request)),
                ApiMethod.unary(
                        NAME + "MemberUpdate",
                        PATH + "update",
                        MemberUpdateRequest.class,
                        MembersResponse.class,
                        (call, request) -> update(request)));
    }

    private MembersResponse members() {
        return new MembersResponse(header(), memberList());
    }

    private ResponseHeader header() {
        return headers.at(0);
    }

    private List<ClusterMember> memberList() {
        final Membership membership = node.status().membership();
        return IntStream.of(membership.members())
                .mapToObj(nodeId -> message(nodeId, membership.isLearner(nodeId)))
                .toList();
    }

    private ClusterMember message(final int nodeId, final boolean isLearner) {
        return node.status().members().stream()
                .filter(member -> member.nodeId() == nodeId)
                .findFirst()
                .map(member -> message(member, isLearner))
                .orElseGet(() -> new ClusterMember(nodeId, "", labelOf(nodeId), List.of(), isLearner));
    }

    private List<String> labelOf(final int nodeId) {
        final String label = node.addresses().labels().get(nodeId);
        return label == null ? List.of() : List.of(label.split(",", -1));
    }

    private ClusterMember message(final Member member, final boolean isLearner) {
        // A witness serves no clients, so it has no client address.
        final String address =
                node.status().membership().isWitness(member.nodeId()) ? null : settings.addressOf(member);
        return new ClusterMember(
                member.nodeId(),
                "node-" + member.nodeId(),
                List.of(peerUrl(member)),
                address == null ? List.of() : List.of((settings.tls() == null ? "http://" : "https://") + address),
                isLearner);
    }

    private String peerUrl(final Member member) {
        final String host = member.host().contains(":") && !member.host().startsWith("[")
                ? "[" + member.host() + "]"
                : member.host();
        return (node.tls().mode() == TlsMode.OFF ? "http://" : "https://") + host + ":" + member.peerPort();
    }

    /** Returns whether a request names the host and the port of a URL. */
    private static boolean names(final MemberAddRequest request, final String url) {
        return request.peerUrls().stream().anyMatch(given -> given.endsWith(url.substring(url.indexOf("://"))));
    }

    private CompletableFuture<MemberAddResponse> add(final ApiCall<?> call, final MemberAddRequest request) {
        if (request.peerUrls().isEmpty()
                || String.join(",", request.peerUrls()).length() >= Announcement.MAX_ADDRESS_BYTES
                || !request.peerUrls().stream().allMatch(PEER_URL.asMatchPredicate())) {
            throw Status.INVALID_ARGUMENT
                    .withDescription("etcdserver: given member URLs are invalid")
                    .asRuntimeException();
        }
        return administer(call, config -> add(config, request))
                .thenCompose(access::afterApplying)
                .thenApply(added -> new MemberAddResponse(header(), added, memberList()));
    }

    /** Synchronized, so that a repeated request finds the label of a request that is still running. */
    private synchronized ClusterMember add(final ClientConfig config, final MemberAddRequest request) {
        for (final ClusterMember member : memberList()) {
            if (member.name().isEmpty() && member.peerUrls().equals(request.peerUrls())) {
                return member;
            }
            if (member.peerUrls().stream().anyMatch(url -> names(request, url))) {
                throw EtcdError.PEER_URL_EXISTS.exception();
            }
        }
        for (final Member member : node.config().members()) {
            if (names(request, peerUrl(member))) {
                ClusterChange.send(
                        config,
                        request.isLearner() ? ClusterOperation.ADD_LEARNER : ClusterOperation.ADD_VOTER,
                        member.nodeId());
                return message(member, request.isLearner());
            }
        }
        // This gateway may fail before it sets the label. Another one must then find the same learner.
        final long requestId = UUID.nameUUIDFromBytes(
                        request.peerUrls().toString().getBytes(StandardCharsets.UTF_8))
                .getMostSignificantBits();
        final int nodeId =
                Integer.parseInt(ClusterChange.join(config, 0, requestId).getProperty("node.id"));
        node.addresses().label(nodeId, String.join(",", request.peerUrls()));
        for (int ms = 0; ms < LABEL_TIMEOUT_MS && (labelOf(nodeId).isEmpty() || !isMember(nodeId)); ms++) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
        }
        return new ClusterMember(nodeId, "", request.peerUrls(), List.of(), true);
    }

    private CompletableFuture<MembersResponse> remove(final ApiCall<?> call, final MemberRemoveRequest request) {
        return change(call, ClusterOperation.REMOVE, nodeId(request.id()))
                .thenApply(done -> new MembersResponse(
                        header(),
                        memberList().stream()
                                .filter(member -> member.id() != request.id())
                                .toList()));
    }

    private CompletableFuture<MembersResponse> promote(final ApiCall<?> call, final MemberPromoteRequest request) {
        final int nodeId = nodeId(request.id());
        if (!node.status().membership().isLearner(nodeId)) {
            throw EtcdError.MEMBER_NOT_LEARNER.exception();
        }
        return change(call, ClusterOperation.ADD_VOTER, nodeId)
                .exceptionally(failure -> {
                    final Status status = EtcdError.statusOf(failure);
                    if (!(status.cause() instanceof ClientException refusal)
                            || refusal instanceof IndeterminateOutcomeException
                            || node.status().leaderId() == 0) {
                        throw status.asRuntimeException();
                    }
                    // Clients try again only after exactly this text, so the details go to the log.
                    LOGGER.log(System.Logger.Level.INFO, "a learner is not promoted: " + refusal.getMessage());
                    throw EtcdError.LEARNER_NOT_READY.exception();
                })
                .thenCompose(access::afterApplying)
                .thenApply(done -> members());
    }

    private CompletableFuture<MembersResponse> update(final MemberUpdateRequest request) {
        nodeId(request.id());
        throw Status.UNIMPLEMENTED
                .withDescription("balsa: each node announces its own address; to change the address, restart the node"
                        + " with a new value for the setting \"advertise\"")
                .asRuntimeException();
    }

    /** Makes another member the leader. */
    CompletableFuture<Void> lead(final ApiCall<?> call, final long memberId) {
        if (!isMember(memberId)) {
            throw EtcdError.BAD_LEADER_TRANSFEREE.exception();
        }
        return change(call, ClusterOperation.LEAD, (int) memberId);
    }

    private int nodeId(final long memberId) {
        if (!isMember(memberId)) {
            throw EtcdError.MEMBER_NOT_FOUND.exception();
        }
        return (int) memberId;
    }

    private boolean isMember(final long memberId) {
        return memberId == (int) memberId && node.status().membership().contains((int) memberId);
    }

    private CompletableFuture<Void> change(final ApiCall<?> call, final ClusterOperation operation, final int nodeId) {
        return administer(call, config -> ClusterChange.send(config, operation, nodeId))
                .thenAccept(members -> {});
    }

    /** Makes a change for a client that has passed the {@link AdminGate}. */
    private <T> CompletableFuture<T> administer(final ApiCall<?> call, final Function<ClientConfig, T> change) {
        return changes.submit(() -> {
            try {
                final ClientConfig config = ClientConfig.builder()
                        .node(node)
                        .credentials(gate.credentialsOf(call))
                        .build();
                return change.apply(config);
            } catch (final ClientException e) {
                throw Status.FAILED_PRECONDITION
                        .withDescription("balsa: " + e.getMessage())
                        .withCause(e)
                        .asRuntimeException();
            }
        });
    }
}
