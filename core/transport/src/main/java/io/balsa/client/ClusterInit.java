package io.balsa.client;

import io.balsa.client.hosts.FoundingDesk.Stage;
import io.balsa.client.hosts.FoundingDesk.Status;
import io.balsa.client.hosts.HostCall;
import io.balsa.client.hosts.HostDesk;
import io.balsa.link.MemberAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Founds a cluster of nodes or hosts that waits for an order, and waits for one that founds itself. This class is internal.
 *
 * <p>Threading: one owner; {@link #run} blocks.
 */
public final class ClusterInit {
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(3);
    private static final long TELL_AFTER_NS = Duration.ofSeconds(1).toNanos();

    /** The answers of one round, by address. */
    private record Round(Map<String, Status> answers, List<String> problems, boolean hasGroups) {
        boolean has(final Stage stage) {
            return answers.values().stream().anyMatch(status -> status.stage() == stage);
        }

        List<String> addressesAt(final Stage stage) {
            return answers.entrySet().stream()
                    .filter(answer -> answer.getValue().stage() == stage)
                    .map(Map.Entry::getKey)
                    .toList();
        }

        /** Hosts have nothing to elect before they get a group. */
        boolean isDone() {
            return has(Stage.FOUNDED)
                    || (hasGroups
                            && problems.isEmpty()
                            && addressesAt(Stage.PROVEN).size() == answers.size());
        }

        List<String> reasons() {
            return Stream.concat(problems.stream(), answers.values().stream().map(Status::reason))
                    .filter(reason -> !reason.isEmpty())
                    .toList();
        }
    }

    private final ClientConfig config;

    /** Prepares the command for the addresses in these settings. */
    public ClusterInit(final ClientConfig config) {
        this.config = config;
    }

    /**
     * Gives the order once all configured addresses have answered, unless one of them belongs to a cluster.
     *
     * @param progress gets each new reason for a wait
     * @return whether an order was necessary
     * @throws ClientException if an empty node belongs to an existing cluster, or the cluster has not begun within the request timeout
     */
    public boolean run(final Consumer<String> progress) {
        final long startNs = System.nanoTime();
        final Set<String> told = new HashSet<>();
        boolean hasOrdered = false;
        while (true) {
            final Round round =
                    ask(config.members().stream().map(MemberAddress::toString).toList(), false);
            refuseIfExisting(round);
            if (round.isDone()) {
                return hasOrdered;
            }
            final long waitedNs = System.nanoTime() - startNs;
            if (waitedNs >= config.requestTimeoutNs()) {
                throw new ClientException("the cluster has not begun in time: " + String.join(". ", round.reasons()));
            }
            if (round.has(Stage.AWAITS_ORDER) && round.problems().isEmpty()) {
                ask(round.addressesAt(Stage.AWAITS_ORDER), true);
                hasOrdered = true;
            } else if (waitedNs >= TELL_AFTER_NS) {
                round.reasons().stream().filter(told::add).forEach(progress);
            }
            HostCalls.pause();
        }
    }

    /** Returns what the nodes or hosts at these addresses wait for, and which of them do not answer. */
    public List<String> reasonsAt(final List<String> addresses) {
        return ask(addresses, false).reasons();
    }

    private static void refuseIfExisting(final Round round) {
        if (round.has(Stage.REFUSED)) {
            throw new ClientException("no second cluster is founded, because "
                    + round.answers().values().stream()
                            .filter(status -> status.stage() == Stage.REFUSED)
                            .findFirst()
                            .orElseThrow()
                            .reason());
        }
        if (round.has(Stage.AWAITS_ORDER) && round.has(Stage.FOUNDED)) {
            throw new ClientException("no second cluster is founded, because some nodes have data: with data="
                    + round.addressesAt(Stage.FOUNDED) + ", empty=" + round.addressesAt(Stage.AWAITS_ORDER)
                    + "; check data.dir and the log of the empty nodes");
        }
    }

    private Round ask(final List<String> addresses, final boolean isOrder) {
        final byte[] call = new HostCall.Init(isOrder).encode();
        final Map<String, Status> answers = new LinkedHashMap<>();
        final List<String> problems = new ArrayList<>();
        boolean hasGroups = false;
        for (final String address : addresses) {
            try (HostCalls calls = new HostCalls(config);
                    StatusProbe probe = calls.probe(address, null)) {
                final HostDesk.Answer answer = probe.askHost(call, ANSWER_TIMEOUT);
                hasGroups |= probe.hasGroups();
                // An older release rejects the call. It needs no order, and may have data.
                answers.put(
                        address, answer.status() == ResponseStatus.OK ? Status.decode(answer.text()) : Status.FOUNDED);
            } catch (final ConnectionRefusedException e) {
                throw e;
            } catch (final ClientException e) {
                HostCalls.checkInterrupt();
                problems.add(String.valueOf(e.getMessage()));
            }
        }
        return new Round(answers, problems, hasGroups);
    }
}
