package io.balsa.client;

import io.balsa.client.hosts.Inventory;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Surveys for the tests of other packages. */
public final class Surveys {
    private Surveys() {}

    public static HostSurvey of(final Inventory inventory, final List<ReplicaReport> replicas) {
        return new HostSurvey(
                List.of(new HostStatus(1, "one", 0, 0, 0, replicas)), List.of(), Map.of(), inventory, Set.of(1));
    }
}
