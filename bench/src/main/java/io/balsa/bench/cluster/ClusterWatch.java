package io.balsa.bench.cluster;

import io.balsa.client.ClientException;
import io.balsa.client.StatusProbe;
import io.balsa.client.StatusReport;
import io.balsa.tools.ClusterException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.agrona.CloseHelper;

/**
 * Queries the status of a cluster's nodes. The connections stay open, because accepting a connection is more work for a node than answering
 * the query.
 *
 * <p>Threading: one thread; blocks.
 */
public final class ClusterWatch implements AutoCloseable {
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(1);
    private static final long PAUSE_MS = 20;

    private final List<String> addresses;
    private final List<StatusProbe> probes = new ArrayList<>();
    private final boolean oneProcess;

    /**
     * Creates a watch. The watch connects to the nodes when it sends the first query.
     *
     * @param addresses addresses of the nodes' client ports, at least one
     * @param clusterId id of the cluster; 0 for any
     * @param oneProcess whether all nodes share one process, and therefore its processor time and garbage collections
     * @throws IllegalArgumentException if an address is invalid
     */
    public ClusterWatch(final List<String> addresses, final long clusterId, final boolean oneProcess) {
        this(addresses, oneProcess, address -> StatusProbe.of(address, clusterId));
    }

    ClusterWatch(final List<String> addresses, final boolean oneProcess, final Function<String, StatusProbe> opener) {
        this.addresses = addresses;
        this.oneProcess = oneProcess;
        addresses.forEach(address -> probes.add(opener.apply(address)));
    }

    /**
     * Queries all nodes.
     *
     * @throws ClusterException if a node does not answer
     */
    public List<StatusReport> ask() {
        final List<StatusReport> reports = new ArrayList<>();
        for (final StatusProbe probe : probes) {
            try {
                reports.add(probe.ask(ANSWER_TIMEOUT));
            } catch (final ClientException e) {
                throw new ClusterException("a node does not answer: cause=" + e.getMessage(), e);
            }
        }
        return reports;
    }

    /** Returns how long requests had waited in all nodes at the last query, by reason, less the times of an earlier result. */
    public Map<String, Long> waitsNsSince(final Map<String, Long> earlier) {
        final Map<String, Long> waitsNs = new TreeMap<>();
        probes.forEach(probe -> probe.waitsNs().forEach((reason, ns) -> waitsNs.merge(reason, ns, Long::sum)));
        waitsNs.replaceAll((reason, ns) -> ns - earlier.getOrDefault(reason, 0L));
        waitsNs.values().removeIf(ns -> ns <= 0);
        return waitsNs;
    }

    /** Returns whether all nodes share one process. */
    public boolean isOneProcess() {
        return oneProcess;
    }

    /**
     * Waits until all nodes answer, all report the same leader, and that leader has applied an entry.
     *
     * @return the answers of the nodes
     * @throws ClusterException if this takes longer than the timeout; the message says why and what to do
     */
    public List<StatusReport> awaitLeader(final Duration timeout) {
        final long startNs = System.nanoTime();
        while (true) {
            final List<NodeAnswer> answers = askEach();
            final Optional<String> problem = LeaderCheck.problem(answers);
            if (problem.isEmpty()) {
                return ask();
            }
            if (System.nanoTime() - startNs > timeout.toNanos()) {
                throw new ClusterException(problem.get());
            }
            pause();
        }
    }

    List<NodeAnswer> askEach() {
        final List<NodeAnswer> answers = new ArrayList<>();
        for (int i = 0; i < probes.size(); i++) {
            try {
                answers.add(new NodeAnswer(addresses.get(i), probes.get(i).ask(ANSWER_TIMEOUT), ""));
            } catch (final ClientException e) {
                answers.add(new NodeAnswer(addresses.get(i), null, String.valueOf(e.getMessage())));
            }
        }
        return answers;
    }

    static void pause() {
        try {
            TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClusterException("interrupted", e);
        }
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(probes);
    }
}
