package io.balsa.faults.run;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.kv.tools.cluster.ClusterProgram;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * What an operator sees of the servers at one moment.
 *
 * @param check the error of {@code cluster status --check}; empty if it passes
 * @param probes the HTTP response to {@code /readyz} of each server
 * @param metrics the same for {@code /metrics}
 */
record Signals(String check, List<String> probes, List<String> metrics) {
    private static final int TIMEOUT_MS = 5_000;
    private static final String OK = "HTTP/1.1 200";
    private static final String ABOVE_ZERO = "\\{.*} [1-9].*";
    private static final Pattern LEADS = Pattern.compile("balsa_is_leader" + ABOVE_ZERO);
    /** The metrics of the critical alerts about writes. */
    private static final Pattern CRITICAL =
            Pattern.compile("balsa_(writes_rejected|groups_rejecting_writes|groups_without_leader)" + ABOVE_ZERO);
    /** The metrics of the warnings that must end with their cause. */
    private static final Pattern WARNING =
            Pattern.compile("balsa_(impaired_seconds|groups_failed|groups_lacking_voter)" + ABOVE_ZERO);

    static Signals of(final Site site) {
        final String[] arguments = {"status", "--check", "--at", site.clientAddresses()};
        final StringWriter error = new StringWriter();
        final int code = ClusterProgram.commandLine(
                        new PrintStream(OutputStream.nullOutputStream(), false, UTF_8), arguments)
                .setErr(new PrintWriter(error, true))
                .execute(arguments);
        return new Signals(
                code == 0 ? "" : "exit code " + code + ", " + error.toString().strip(),
                site.servers().stream().map(server -> get(server, "/readyz")).toList(),
                site.servers().stream().map(server -> get(server, "/metrics")).toList());
    }

    /** Returns an empty text if a server passes its readiness probe. */
    static String whyNotReady(final Server server) {
        final String probe = get(server, "/readyz");
        return probe.startsWith(OK) ? "" : "/readyz says " + body(probe);
    }

    private static String get(final Server server, final String path) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(server.member().host(), server.monitoringPort()), TIMEOUT_MS);
            socket.setSoTimeout(TIMEOUT_MS);
            socket.getOutputStream().write(("GET " + path + " HTTP/1.0\r\n\r\n").getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        } catch (final IOException e) {
            return "server " + server.id() + " does not answer " + path + ": " + e;
        }
    }

    /** Returns the signals that deny an outage. */
    List<String> green() {
        final List<String> green = new ArrayList<>();
        if (check.isEmpty()) {
            green.add("status --check passes");
        }
        // A drained host knows nothing about the groups.
        probes.stream()
                .filter(probe -> isGreen(probe) && !probe.contains("groups=0,"))
                .forEach(probe -> green.add("/readyz says " + body(probe)));
        if (criticalAlerts().isEmpty()) {
            green.add("no critical alert fires");
        }
        return green;
    }

    /** Returns the signals that report a problem. */
    List<String> red() {
        final List<String> red = new ArrayList<>(criticalAlerts());
        red.addAll(linesOf(WARNING));
        if (!check.isEmpty()) {
            red.add("status --check: " + check);
        }
        probes.stream().filter(probe -> !isGreen(probe)).forEach(probe -> red.add("/readyz says " + body(probe)));
        metrics.stream().filter(page -> !page.startsWith(OK)).forEach(red::add);
        return red;
    }

    /** A server that can still read stays ready, and names the failing writes in its text. */
    private static boolean isGreen(final String probe) {
        return probe.startsWith(OK) && !probe.contains("writes");
    }

    private static String body(final String response) {
        return response.substring(response.indexOf("\r\n\r\n") + 1).strip();
    }

    private List<String> criticalAlerts() {
        final boolean areNodes = metrics.stream().anyMatch(page -> page.contains("balsa_is_leader{"));
        return areNodes && linesOf(LEADS).isEmpty() ? List.of("no node leads") : linesOf(CRITICAL);
    }

    private List<String> linesOf(final Pattern pattern) {
        return metrics.stream()
                .flatMap(String::lines)
                .filter(pattern.asMatchPredicate())
                .toList();
    }
}
