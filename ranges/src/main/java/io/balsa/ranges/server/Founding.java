package io.balsa.ranges.server;

import io.balsa.client.ClientConfig;
import io.balsa.client.HostAdmin;
import io.balsa.client.HostSurvey;
import io.balsa.client.ReplicaReport;
import io.balsa.node.RaftHost;
import io.balsa.ranges.client.Futures;
import io.balsa.ranges.protocol.Route;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Gives the first hosts of a store their replicas of the register and of the first range.
 *
 * <p>An empty host may be new, or may have lost its disk. So it creates a group only when all hosts have answered, and none has an entry of
 * that group. Otherwise it joins the group, if it is a member.
 */
public final class Founding {
    private static final int REPLICAS = 3;
    private static final int[] GROUPS = {Route.REGISTER_GROUP, Route.FIRST_GROUP};

    private final RaftHost host;
    private final int[] founders;

    public Founding(final RaftHost host) {
        this.host = host;
        founders = IntStream.of(host.config().firstMembers())
                .sorted()
                .limit(REPLICAS)
                .toArray();
    }

    /** Returns what it waits for, or null when it is done. It blocks while it asks the other hosts. */
    public @Nullable String advance() {
        final int[] own = host.groups();
        if (IntStream.of(founders).noneMatch(id -> id == host.config().nodeId())
                || own.length >= GROUPS.length
                || (own.length > 0 && own[0] > Route.FIRST_GROUP)) {
            return null;
        }
        final HostSurvey survey = HostAdmin.of(ClientConfig.of(host)).survey();
        final List<CompletableFuture<Void>> added = new ArrayList<>();
        for (final int groupId : GROUPS) {
            final ReplicaReport newest = survey.groups().getOrDefault(groupId, List.of()).stream()
                    .filter(replica -> replica.commitIndex() > 0 || replica.logOrigin() != 0)
                    .max(Comparator.comparingLong(ReplicaReport::commitIndex))
                    .orElse(null);
            if (Arrays.binarySearch(own, groupId) >= 0) {
                continue;
            }
            if (newest == null && !survey.silentHosts().isEmpty()) {
                return "the store starts when all its hosts run: silent=" + survey.silentHosts();
            }
            if (newest == null) {
                added.add(host.create(groupId, founders));
            } else if (newest.hasMember(host.config().nodeId())) {
                added.add(host.join(
                        groupId,
                        newest.firstMembers().stream().mapToInt(id -> id).toArray()));
            }
        }
        Futures.all(added).join();
        return null;
    }
}
