package io.balsa.etcd;

import io.balsa.monitoring.MetricsText;
import io.balsa.node.RaftNode;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The pages that describe a node: {@code /health}, {@code /version} and {@code /metrics}. */
final class NodePages {
    private static final Path PROCESS_STATUS = Path.of("/proc/self/status");
    private static final Pattern RESIDENT_KIB = Pattern.compile("VmRSS:\\s*(\\d+) kB");

    private NodePages() {}

    /** Returns the pages by their paths. */
    static Map<String, Supplier<HttpPage>> of(final RaftNode node) {
        return Map.of(
                "/health",
                () -> health(node),
                "/version",
                () -> HttpPage.json("{\"etcdserver\":\"" + MaintenanceService.VERSION + "\",\"etcdcluster\":\""
                        + MaintenanceService.VERSION.replaceAll("\\d+$", "0") + "\"}"),
                "/metrics",
                () -> new HttpPage(
                        HttpResponseStatus.OK,
                        MetricsText.MEDIA_TYPE,
                        HttpPage.utf8(
                                residentMemory() + MetricsText.of(node.config().nodeId(), node.metrics()))));
    }

    /** Returns the metric that {@code etcdctl check datascale} needs, or an empty string on systems other than Linux. */
    private static String residentMemory() {
        try {
            final Matcher found = RESIDENT_KIB.matcher(Files.readString(PROCESS_STATUS, StandardCharsets.ISO_8859_1));
            return found.find()
                    ? "# HELP process_resident_memory_bytes Memory of the process that is in RAM.\n"
                            + "# TYPE process_resident_memory_bytes gauge\nprocess_resident_memory_bytes "
                            + Long.parseLong(found.group(1)) * 1024 + "\n"
                    : "";
        } catch (final IOException e) {
            return "";
        }
    }

    private static HttpPage health(final RaftNode node) {
        return node.status().leaderId() == 0
                ? new HttpPage(
                        HttpResponseStatus.SERVICE_UNAVAILABLE,
                        HttpPage.JSON,
                        HttpPage.utf8("{\"health\":\"false\",\"reason\":\"RAFT NO LEADER\"}"))
                : HttpPage.json("{\"health\":\"true\",\"reason\":\"\"}");
    }
}
