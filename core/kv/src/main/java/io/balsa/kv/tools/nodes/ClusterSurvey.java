package io.balsa.kv.tools.nodes;

import io.balsa.client.ClientException;
import io.balsa.client.HostSurvey;
import io.balsa.client.StatusProbe;
import io.balsa.client.StatusReport;
import io.balsa.client.request.WaitReason;
import io.balsa.codec.ClientFrame;
import io.balsa.codec.sbe.client.NodeRole;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The status of the nodes at some addresses, and of all other members that these nodes report.
 *
 * <p>Threading: one owner; {@link #of} blocks.
 */
public final class ClusterSurvey {
    /**
     * A node that was asked.
     *
     * @param nodeId id of the node, 0 if unknown
     * @param report status of the node; null if the node does not answer
     * @param process process of the node; null if the node is not in the folder on which the command works
     */
    public record Node(
            int nodeId,
            String address,
            @Nullable StatusReport report,
            @Nullable NodeProcess process) {
        Node(final int nodeId, final String address, final @Nullable StatusReport report) {
            this(nodeId, address, report, null);
        }
    }

    /**
     * Time limit for each node's answer when the nodes of a folder are asked. The limit is short, because these nodes are on this machine,
     * and a node that hangs must not delay the command for long.
     */
    private static final Duration FOLDER_TIMEOUT = Duration.ofSeconds(2);

    private final Duration timeout;
    private final int groupId;
    private boolean hasGroups;
    private final List<Node> nodes = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();
    private final List<String> impairments = new ArrayList<>();
    private final List<String> waits = new ArrayList<>();
    /** The report of the node with the newest state. Its list of members is the most recent. */
    private @Nullable StatusReport newest;

    private Map<Integer, String> otherMembers = Map.of();
    private String leaderAddress = "";
    /** The members for which the leader has no address. */
    private List<Integer> withoutAddress = List.of();

    private ClusterSurvey(final Duration timeout, final int groupId) {
        this.groupId = groupId;
        this.timeout = timeout;
    }

    /**
     * Asks the nodes one after the other.
     *
     * @param clusterId required cluster id, 0 for any
     * @param timeout time limit for each node
     */
    public static ClusterSurvey of(final List<String> addresses, final long clusterId, final Duration timeout) {
        return of(addresses, clusterId, ClientFrame.NO_GROUP, timeout);
    }

    /** Asks the replicas of one group. */
    static ClusterSurvey of(
            final List<String> addresses, final long clusterId, final int groupId, final Duration timeout) {
        final ClusterSurvey survey = new ClusterSurvey(timeout, groupId);
        addresses.stream().map(String::strip).distinct().forEach(address -> survey.ask(0, address, clusterId));
        final StatusReport newest = survey.newest;
        if (newest != null) {
            survey.otherMembers.forEach((nodeId, address) -> survey.add(nodeId, address, newest.clusterId()));
            if (survey.nodes.size() > addresses.size()) {
                survey.nodes.sort(Comparator.comparingInt(Node::nodeId));
            }
        }
        return survey;
    }

    /** Asks the nodes of a folder, and the other members of their cluster. */
    public static ClusterSurvey of(final ClusterFolder folder) {
        final ClusterSurvey survey =
                of(List.of(folder.clientAddresses().split(",", -1)), folder.clusterId(), FOLDER_TIMEOUT);
        for (final NodeProcess process : folder.nodes()) {
            final int nodeId = process.member().nodeId();
            survey.add(nodeId, process.member().clientAddress(), folder.clusterId());
            survey.nodes.replaceAll(
                    node -> node.nodeId() == nodeId ? new Node(nodeId, node.address(), node.report(), process) : node);
        }
        survey.nodes.sort(Comparator.comparingInt(Node::nodeId));
        return survey;
    }

    /** Returns the nodes in the order of the given addresses. If the survey has found further members, returns all nodes sorted by id. */
    public List<Node> nodes() {
        return nodes;
    }

    /** Returns whether the nodes are hosts of many groups, and the survey has named none of these. */
    public boolean isOfHosts() {
        return hasGroups && groupId < 0;
    }

    /** Returns the reports of the nodes that answer. */
    public List<StatusReport> reports() {
        return nodes.stream().map(Node::report).filter(Objects::nonNull).toList();
    }

    /** Returns a message for each node that says that it cannot serve. */
    public List<String> impairments() {
        return impairments;
    }

    /** Returns a message for each node in which requests have waited for a second or more. */
    public List<String> waits() {
        return waits;
    }

    /** Returns the {@link #waits} of hosts. The status of any running replica has those of its host. */
    public static List<String> waitsOf(final HostSurvey hosts) {
        final List<String> lines = new ArrayList<>();
        hosts.hosts()
                .values()
                .forEach(host -> host.replicas().stream()
                        .filter(replica -> replica.problem().isEmpty())
                        .findFirst()
                        .ifPresent(replica -> {
                            final ClusterSurvey survey = new ClusterSurvey(FOLDER_TIMEOUT, replica.groupId());
                            survey.ask(host.hostId(), host.address(), 0);
                            lines.addAll(survey.waits);
                        }));
        return lines;
    }

    /** Returns an error message for each node that does not answer. */
    List<String> problems() {
        return problems;
    }

    /**
     * Returns the address of a member, as reported by the node with the newest state. Returns null for that node itself, or if the address
     * is unknown.
     */
    public @Nullable String addressOfOther(final int nodeId) {
        return otherMembers.get(nodeId);
    }

    /** Returns the address of the given member if that member does not answer. Otherwise returns null. */
    @Nullable
    String silentAddressOf(final int nodeId) {
        return reports().stream().anyMatch(report -> report.nodeId() == nodeId) ? null : addressOfOther(nodeId);
    }

    /** Returns the highest node id in this survey, or 0 if no id is known. */
    public int highestId() {
        return nodes.stream().mapToInt(Node::nodeId).max().orElse(0);
    }

    /** @throws IllegalArgumentException when the nodes that answer do not know this node id */
    public void checkKnown(final int nodeId) {
        final List<Integer> known = Stream.concat(nodes.stream().map(Node::nodeId), withoutAddress.stream())
                .filter(id -> id != 0)
                .toList();
        if (newest != null && !known.contains(nodeId)) {
            throw ClusterFolder.noSuchNode(nodeId, known);
        }
    }

    /** Returns a message for each member that was not asked because the leader has no address for it. */
    public List<String> notesOnMissingAddresses() {
        return withoutAddress.stream()
                .map(nodeId -> "Node " + nodeId
                        + " is a member without an address, for example because its join was interrupted."
                        + " Start the node, or run: cluster remove "
                        + nodeId + " --at " + leaderAddress)
                .toList();
    }

    private void add(final int nodeId, final String address, final long clusterId) {
        final Node silent = new Node(0, address, null);
        if (nodes.contains(silent)) {
            nodes.set(nodes.indexOf(silent), new Node(nodeId, address, null));
        } else if (nodes.stream().noneMatch(node -> node.nodeId() == nodeId)) {
            ask(nodeId, address, clusterId);
        }
    }

    /** Explains the longest wait that an operator can shorten. Returns an empty text if none has reached a second. */
    private static String adviceFor(final Map<String, Long> waitsNs) {
        final Function<WaitReason, Duration> waitOf =
                reason -> Duration.ofNanos(waitsNs.getOrDefault(reason.label(), 0L));
        return WaitReason.OF_NODE.stream()
                .filter(reason -> reason.hasAdvice() && waitOf.apply(reason).toSeconds() > 0)
                .max(Comparator.comparing(waitOf))
                .map(reason -> "; " + reason.label() + " means that " + reason.explanation())
                .orElse("");
    }

    private void ask(final int expectedId, final String address, final long clusterId) {
        final StatusProbe probe = StatusProbe.of(address, clusterId);
        try (probe) {
            probe.group(groupId);
            final StatusReport report = probe.ask(timeout);
            nodes.add(new Node(report.nodeId(), address, report));
            if (!probe.impairment().isEmpty()) {
                impairments.add("node " + report.nodeId() + ": " + probe.impairment());
            }
            if (!probe.foundingReason().isEmpty()) {
                impairments.add("node " + report.nodeId() + ": " + probe.foundingReason());
            }
            final String seconds = probe.waitsNs().entrySet().stream()
                    .filter(wait -> Duration.ofNanos(wait.getValue()).toSeconds() > 0)
                    .map(wait -> wait.getKey() + "="
                            + Duration.ofNanos(wait.getValue()).toSeconds() + "s")
                    .collect(Collectors.joining(", "));
            if (!seconds.isEmpty()) {
                waits.add((probe.hasGroups() ? "host " : "node ") + report.nodeId()
                        + ": since its start, requests have waited for: " + seconds + adviceFor(probe.waitsNs()));
            }
            if (report.role() == NodeRole.LEADER) {
                leaderAddress = address;
                withoutAddress = probe.membersWithoutAddress();
            }
            if (expectedId == 0 && (newest == null || report.appliedIndex() > newest.appliedIndex())) {
                newest = report;
                otherMembers = probe.otherMembers();
            }
        } catch (final ClientException e) {
            nodes.add(new Node(expectedId, address, null));
            problems.add(e.getMessage());
        }
        hasGroups |= probe.hasGroups();
    }
}
