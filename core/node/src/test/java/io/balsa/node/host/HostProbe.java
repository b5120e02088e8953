package io.balsa.node.host;

import io.balsa.monitoring.HttpPage;
import java.util.Map;
import java.util.Objects;

/** Checks the progress of a node that has no monitoring port. */
public final class HostProbe {
    private HostProbe() {}

    /** Returns whether the loop with the sockets would sleep through a pause between two rounds. */
    public static boolean mayPause(final Host host) {
        return host.loops().get(0).replicas().mayPause();
    }

    public static HttpPage live(final Host host) {
        return Objects.requireNonNull(new Stalls(host)
                        .addTo(Map.of("/livez", () -> HttpPage.plain(NodePages.OK, "ok")))
                        .get("/livez"))
                .get();
    }
}
