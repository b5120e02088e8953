package io.balsa.ranges.server;

import io.balsa.client.ClientConfig;
import io.balsa.client.HostAdmin;
import io.balsa.client.HostSurvey;
import io.balsa.monitoring.Logs;
import io.balsa.node.NodeSetting;
import io.balsa.node.RaftHost;
import io.balsa.ranges.client.Futures;
import io.balsa.ranges.protocol.Route;
import java.lang.System.Logger.Level;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Creates the register and the first range, on the first hosts of a new store.
 *
 * <p>An empty host may be new, or may have lost its disk. So it creates a group only when all hosts have answered, and none has an entry of
 * that group. Otherwise the group exists, and invites its members.
 */
public final class Founding {
    private static final System.Logger LOG = Logs.named("io.balsa.ranges");

    private final RaftHost host;
    private final int[] founders;
    private boolean isDone;
    private boolean hasWarned;
    private int loggedAnswers = -1;

    public Founding(final RaftHost host) {
        this.host = host;
        founders =
                IntStream.of(host.config().firstMembers()).limit(Copies.WANTED).toArray();
        isDone = Arrays.binarySearch(founders, host.config().nodeId()) < 0;
    }

    /** Call it repeatedly. Until its work is done, it blocks while it asks the other hosts. */
    public void advance() {
        isDone = isDone || tryCreate();
    }

    private boolean tryCreate() {
        final int[] own = host.groups();
        final int[] lacking = IntStream.of(Route.REGISTER_GROUP, Route.FIRST_GROUP)
                .filter(groupId -> Arrays.binarySearch(own, groupId) < 0)
                .toArray();
        if (lacking.length == 0 || IntStream.of(own).anyMatch(groupId -> groupId > Route.FIRST_GROUP)) {
            return true;
        }
        final HostSurvey survey = HostAdmin.of(ClientConfig.of(host)).survey();
        if (survey.groups().isEmpty() && host.config().isOn(NodeSetting.CLUSTER_EXISTS)) {
            if (!hasWarned) {
                hasWarned = true;
                LOG.log(
                        Level.WARNING,
                        "the host has no data, and waits for a host with ranges: nodeId="
                                + host.config().nodeId()
                                + ", cluster.exists=1; start the other hosts. For a new store, remove the setting");
            }
            return false;
        }
        final int[] unused =
                IntStream.of(lacking).filter(id -> isUnused(survey, id)).toArray();
        if (unused.length > 0 && !survey.silentHosts().isEmpty()) {
            if (survey.hosts().size() != loggedAnswers) {
                loggedAnswers = survey.hosts().size();
                LOG.log(Level.INFO, "a new store starts when all its hosts run: silent=" + survey.silentHosts());
            }
            return false;
        }
        if (host.awaitsFounding()) {
            return false;
        }
        Futures.all(IntStream.of(unused)
                        .mapToObj(groupId -> host.create(groupId, founders))
                        .toList())
                .join();
        return true;
    }

    /** A further range proves that both groups were in use, even if all their replicas are lost. */
    private static boolean isUnused(final HostSurvey survey, final int groupId) {
        return survey.groups().tailMap(Route.FIRST_GROUP + 1).isEmpty()
                && survey.groups().getOrDefault(groupId, List.of()).stream()
                        .allMatch(replica -> replica.commitIndex() == 0 && replica.logOrigin() == 0);
    }
}
