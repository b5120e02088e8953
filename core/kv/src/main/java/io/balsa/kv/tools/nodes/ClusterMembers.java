package io.balsa.kv.tools.nodes;

import io.balsa.client.ClientConfig;
import io.balsa.client.ClientException;
import io.balsa.client.ClusterChange;
import io.balsa.client.ClusterInit;
import io.balsa.client.HostAdmin;
import io.balsa.client.HostStatus;
import io.balsa.client.HostSurvey;
import io.balsa.client.StatusProbe;
import io.balsa.client.StatusReport;
import io.balsa.codec.ClientFrame;
import io.balsa.codec.sbe.client.ClusterOperation;
import io.balsa.codec.sbe.client.NodeRole;
import io.balsa.kv.tools.StoreUser;
import io.balsa.tools.ClusterException;
import io.balsa.tools.Polling;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Adds and removes members of a running cluster, and transfers its leadership. The nodes may be on any machine. Prints a line per step.
 *
 * <p>Threading: one owner; blocks.
 */
public final class ClusterMembers {
    /** Help text of the option {@code --at}. */
    public static final String ADDRESSES =
            "Client addresses of the nodes, as HOST:PORT,HOST:PORT, or the settings file of a node;"
                    + " default: the variable BALSA_AT, or else the cluster on this machine.";

    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(5);
    private static final long TELL_INTERVAL_NS = 2_000_000_000L;

    private final String addresses;
    private final long clusterId;
    private final int groupId;
    private final StoreUser user;
    private final PrintStream out;

    /**
     * Creates an instance for one cluster.
     *
     * @param addresses client addresses of its nodes, as {@code host:port,host:port}
     * @param clusterId required cluster id of the nodes, 0 for any
     * @param user the user who requests the changes
     */
    public ClusterMembers(final String addresses, final long clusterId, final StoreUser user, final PrintStream out) {
        this(addresses, clusterId, ClientFrame.NO_GROUP, user, out);
    }

    /** Addresses one group of a cluster of hosts. */
    public ClusterMembers(
            final String addresses,
            final long clusterId,
            final int groupId,
            final StoreUser user,
            final PrintStream out) {
        this.groupId = groupId;
        this.addresses = addresses;
        this.clusterId = clusterId;
        this.user = user;
        this.out = out;
    }

    /** Returns settings for a client of this cluster. */
    public ClientConfig.Builder clientConfig() {
        final ClientConfig.Builder builder =
                ClientConfig.builder().members(addresses).clusterId(clusterId);
        return groupId < 0 ? builder : builder.group(groupId);
    }

    /** Returns a probe for the node, or for its replica of the group. */
    public StatusProbe probe(final String address) {
        final StatusProbe probe = StatusProbe.of(address, clusterId);
        probe.group(groupId);
        return probe;
    }

    private StatusReport statusOf(final String address) {
        try (StatusProbe probe = probe(address)) {
            return probe.ask(PROBE_TIMEOUT);
        }
    }

    public HostSurvey surveyHosts() {
        return HostAdmin.of(clientConfig().build()).survey();
    }

    /** Asks the hosts only for their replicas of the group. */
    public HostSurvey surveyGroup() {
        return HostAdmin.of(clientConfig().build()).survey(groupId);
    }

    /**
     * Asks all nodes for their status.
     *
     * @throws ClusterException when no node answers
     */
    public ClusterSurvey surveyRunning() {
        final ClusterSurvey survey = survey();
        if (survey.reports().isEmpty() && !survey.isOfHosts()) {
            throw new ClusterException("no node answers: " + String.join(", ", survey.problems())
                    + "; check that the nodes are running, and that these are their client ports");
        }
        return survey;
    }

    /**
     * Transfers leadership to a node. Tries the transfer even if this machine cannot reach the node, because the members may still reach
     * it.
     */
    public void lead(final int nodeId) {
        try {
            change(ClusterOperation.LEAD, nodeId, "leads");
        } catch (final ClientException e) {
            final String silent = survey().silentAddressOf(nodeId);
            if (silent == null) {
                throw e;
            }
            throw new ClusterException(
                    "the node is down, or does not answer: node=" + nodeId + ", address=" + silent
                            + "; start it, or choose another voter. The transfer ended with: " + e.getMessage(),
                    e);
        }
    }

    /** Sets whether an entry must be stored in two zones before it is committed. */
    public void twoZones(final boolean isNeeded) {
        if (isNeeded) {
            out.println("commits need two zones: " + ClusterChange.twoZones(administrator(), true));
            return;
        }
        final String members = user.withoutLogin(
                clientConfig().build(),
                credentials -> ClusterChange.twoZones(
                        clientConfig().credentials(credentials).build(), false));
        out.println("commits need only a majority: " + members);
    }

    /**
     * Removes a node from the members. An unknown id is not an error, so the user can repeat the command, or remove a learner that has no
     * address.
     */
    public void remove(final int nodeId) {
        change(ClusterOperation.REMOVE, nodeId, "is not a member now");
    }

    /**
     * Adds a running node as a learner, and makes it a voter when it has caught up. There is no time limit for catching up. The node must
     * catch up first, because a voter without the log could prevent the other members from committing entries.
     *
     * @throws ClusterException when the node does not answer at any of the addresses
     */
    public void add(final int nodeId) {
        final String address = addressOf(nodeId);
        final String members = ClusterChange.send(administrator(), ClusterOperation.ADD_LEARNER, nodeId);
        // A node that was already a voter stays a voter, so print this line only for a learner.
        if (learnersIn(members).contains(Integer.toString(nodeId))) {
            out.println("node " + nodeId + " is a learner: " + members);
        }
        promote(nodeId, address);
    }

    /**
     * Adds a learner that is not running yet, and returns its settings.
     *
     * @param nodeId id for the new node; 0 to let the cluster choose one
     * @param requestId see {@link ClusterChange#join(ClientConfig, int, long)}
     */
    public Properties join(final int nodeId, final long requestId) {
        final Properties settings = ClusterChange.join(administrator(), nodeId, requestId);
        out.println("node " + settings.getProperty("node.id") + " is a learner");
        return settings;
    }

    /** Founds a cluster that waits for an order, and waits for one that founds itself. */
    public void init(final Duration timeout) {
        final boolean isFounded = new ClusterInit(
                        clientConfig().requestTimeout(timeout).build())
                .run(reason -> System.err.println("waiting: " + reason));
        out.println(isFounded ? "the cluster is founded" : "the cluster exists; nothing was changed");
    }

    /** Returns what hosts without groups wait for. */
    public List<String> foundingReasons(final HostSurvey survey) {
        return survey.groups().isEmpty()
                ? new ClusterInit(clientConfig().build())
                        .reasonsAt(survey.hosts().values().stream()
                                .map(HostStatus::address)
                                .toList())
                : List.of();
    }

    /** Waits until the learner at an address has caught up. Then makes it a voter or a witness, according to its settings. */
    public void promote(final int nodeId, final String address) {
        if (awaitCaughtUp(address).isWitness()) {
            change(ClusterOperation.ADD_WITNESS, nodeId, "votes as a witness");
        } else {
            change(ClusterOperation.ADD_VOTER, nodeId, "votes");
        }
    }

    /**
     * Checks whether the leader would accept another witness. Call this before the node is added as a learner. The check is skipped if
     * there is no leader.
     */
    public void checkRoomForWitness() {
        survey().reports().stream()
                .filter(report -> report.role() == NodeRole.LEADER)
                .max(Comparator.comparingLong(StatusReport::term))
                .ifPresent(ClusterMembers::checkRoomForWitness);
    }

    private static void checkRoomForWitness(final StatusReport leader) {
        final int full = leader.voterCount() - leader.witnessCount();
        if (full <= leader.witnessCount() + 1) {
            throw new ClusterException("a cluster needs more full nodes than witnesses: full nodes=" + full
                    + ", witnesses including the new node=" + (leader.witnessCount() + 1)
                    + "; add a full node first, or remove a witness");
        }
    }

    /** Returns the ids of the learners, from a result of {@link ClusterChange#send} such as {@code voters=(1 2 3) learners=(4)}. */
    private static List<String> learnersIn(final String members) {
        final Matcher ids = Pattern.compile("learners=\\(([\\d ]+)\\)").matcher(members);
        return ids.find() ? List.of(ids.group(1).split(" ", -1)) : List.of();
    }

    /** Waits until the node at an address has applied the highest commit index that any node reports now. Returns its status. */
    public StatusReport awaitCaughtUp(final String address) {
        final long index = survey().reports().stream()
                .mapToLong(StatusReport::commitIndex)
                .max()
                .orElse(0);
        long toldNs = System.nanoTime();
        StatusReport report = statusOf(address);
        while (report.appliedIndex() < index) {
            if (System.nanoTime() - toldNs >= TELL_INTERVAL_NS) {
                toldNs = System.nanoTime();
                out.println("node " + report.nodeId() + " is catching up: applied=" + report.appliedIndex() + " of "
                        + index
                        + (report.leaderId() == 0 ? "; it has no connection with the leader, see its log" : ""));
            }
            Polling.pause();
            report = statusOf(address);
        }
        return report;
    }

    private void change(final ClusterOperation operation, final int nodeId, final String outcome) {
        out.println("node " + nodeId + " " + outcome + ": " + ClusterChange.send(administrator(), operation, nodeId));
    }

    private ClientConfig administrator() {
        return clientConfig()
                .credentials(user.credentials(clientConfig().build()))
                .build();
    }

    /**
     * Returns the client address of a node.
     *
     * @throws ClusterException when the node does not answer at any of the addresses
     */
    public String addressOf(final int nodeId) {
        final ClusterSurvey survey = survey();
        for (final ClusterSurvey.Node node : survey.nodes()) {
            if (node.nodeId() == nodeId && node.report() != null) {
                return node.address();
            }
        }
        throw new ClusterException("the node does not answer at any of these addresses: node=" + nodeId + ", addresses="
                + addresses + ", nodes found="
                + survey.reports().stream().map(StatusReport::nodeId).toList()
                + (survey.problems().isEmpty() ? "" : ", problems=" + survey.problems())
                + (groupId < 0
                        ? "; start the node, then give two client addresses: one of this node and one of another node"
                        : "; first run: cluster hosts join " + groupId + " --on " + nodeId));
    }

    /** Asks all nodes for their status. */
    public ClusterSurvey survey() {
        return survey(PROBE_TIMEOUT);
    }

    /** @param timeout time limit for each node */
    public ClusterSurvey survey(final Duration timeout) {
        if (groupId < 0) {
            return ClusterSurvey.of(List.of(addresses.split(",", -1)), clusterId, timeout);
        }
        final List<String> holders = surveyGroup().hosts().values().stream()
                .filter(host -> !host.replicas().isEmpty())
                .map(HostStatus::address)
                .toList();
        return ClusterSurvey.of(holders, clusterId, groupId, timeout);
    }
}
