package io.balsa.node.host;

import io.balsa.monitoring.HttpPage;
import java.util.Map;
import java.util.Objects;

/** Checks the progress of a node that has no monitoring port. */
public final class HostProbe {
    private HostProbe() {}

    public static HttpPage live(final Host host) {
        return Objects.requireNonNull(new Stalls(host)
                        .addTo(Map.of("/livez", () -> HttpPage.plain(NodePages.OK, "ok")))
                        .get("/livez"))
                .get();
    }
}
