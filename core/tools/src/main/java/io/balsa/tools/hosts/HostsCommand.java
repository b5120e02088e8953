package io.balsa.tools.hosts;

import io.balsa.client.ClientConfig;
import io.balsa.client.HostAdmin;
import io.balsa.client.HostSurvey;
import io.balsa.client.hosts.BalancePlan;
import io.balsa.client.hosts.BalanceStep;
import io.balsa.client.hosts.Faults;
import io.balsa.client.hosts.GroupWeights;
import io.balsa.client.hosts.Tolerance;
import java.io.PrintStream;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code scripts/cluster hosts}: the methods of {@link HostAdmin}. */
@Command(
        name = "hosts",
        synopsisSubcommandLabel = "COMMAND",
        description = "Administer hosts with many groups: list, create and remove groups, balance and drain.",
        footer = {
            "",
            "A host accepts changes only from the users in its setting admin.users.",
            "Without that setting and without TLS, every client may create groups."
        })
public final class HostsCommand {
    private static final String GROUPS = "A group, or a range such as 1-1000.";
    private static final Pattern RANGE = Pattern.compile("(\\d{1,10})(?:-(\\d{1,10}))?");

    private final BooleanSupplier hasGroupOption;
    private final PrintStream out;

    public HostsCommand(final BooleanSupplier hasGroupOption, final PrintStream out) {
        this.hasGroupOption = hasGroupOption;
        this.out = out;
    }

    @Command(description = "List the groups with their leaders and members.")
    void groups(
            @Mixin final HostAddresses at,
            @Option(names = "--host", paramLabel = "I", description = "Only the groups with a replica on this host.")
                    final @Nullable Integer hostId,
            @Option(names = "--unhealthy", description = "Only the groups with a problem.")
                    final boolean onlyUnhealthy) {
        final HostSurvey survey = admin(at).survey();
        new HostTables(survey)
                .groups(replica -> (hostId == null || replica.hostId() == hostId)
                        && !(onlyUnhealthy
                                && survey.problemOf(replica.groupId()).isEmpty()))
                .forEach(out::println);
        survey.unseenGroups().forEach((id, hostIds) -> {
            if (hostId == null || hostIds.contains(hostId)) {
                out.println("group " + id + ": " + survey.problemOf(id));
            }
        });
        survey.silentHosts().forEach(out::println);
    }

    @Command(description = "Create groups. After an interruption, run this command again.")
    void create(
            @Mixin final HostAddresses at,
            @Parameters(paramLabel = "GROUPS", description = GROUPS) final String groups,
            @Option(
                            names = "--on",
                            required = true,
                            split = ",",
                            paramLabel = "I",
                            description = "The hosts that vote.")
                    final int[] hostIds) {
        final GroupRange range = GroupRange.parse(groups);
        final HostAdmin admin = admin(at);
        range.inParts((first, count) -> {
            admin.create(first, count, hostIds);
            out.println("groups ready: " + (first - range.first + count) + " of " + range.count());
        });
    }

    @Command(description = "Start an empty replica of a group on a host. Then run: cluster add I --group GROUP")
    void join(
            @Mixin final HostAddresses at,
            @Parameters(paramLabel = "GROUP", description = "The group.") final int groupId,
            @Option(names = "--on", required = true, paramLabel = "I", description = "The host.") final int hostId) {
        admin(at).join(groupId, hostId);
        out.println("host " + hostId + " has a replica of group " + groupId);
    }

    @Command(description = "Delete the replicas of groups, and their data. To empty a host, use drain instead.")
    void remove(
            @Mixin final HostAddresses at,
            @Parameters(paramLabel = "GROUPS", description = GROUPS) final String groups,
            @Option(
                            names = "--on",
                            split = ",",
                            paramLabel = "I",
                            description = "Only on these hosts. The members do not change.")
                    final int @Nullable [] hostIds,
            @Option(names = "--everywhere", description = "On all hosts. The groups are lost for good.")
                    final boolean isEverywhere) {
        if (isEverywhere == (hostIds != null)) {
            throw new IllegalArgumentException(
                    "this command deletes data; say where, with either --on or --everywhere");
        }
        final HostAdmin admin = admin(at);
        GroupRange.parse(groups)
                .inParts((first, count) -> out.println("replicas deleted up to group " + (first + count - 1) + ": "
                        + admin.remove(first, count, orNone(hostIds))));
    }

    @Command(
            description =
                    "Spread voters and leaders over the zones and hosts, while the groups serve. Safe to interrupt and to repeat.")
    void balance(
            @Mixin final HostAddresses at,
            @Mixin final MoveOptions moves,
            @Option(names = "--without", split = ",", paramLabel = "I", description = "Hosts that must end up empty.")
                    final int @Nullable [] hostIds) {
        final HostAdmin admin = admin(at).withParallelMoves(moves.parallel);
        if (moves.isDryRun) {
            print(plan(admin, Set.copyOf(IntStream.of(orNone(hostIds)).boxed().toList()), true));
        } else {
            admin.balance(out::println, orNone(hostIds));
        }
    }

    @Command(description = "Move all replicas of a host to other hosts, while the groups serve. The host may be down.")
    void drain(
            @Mixin final HostAddresses at,
            @Mixin final MoveOptions moves,
            @Parameters(paramLabel = "I", description = "The host.") final int hostId) {
        final HostAdmin admin = admin(at).withParallelMoves(moves.parallel);
        final HostSurvey survey = admin.survey();
        final BalancePlan plan = new BalancePlan(survey, Set.of(hostId), false);
        if (!survey.hosts().containsKey(hostId)
                && survey.hosts().values().stream().allMatch(host -> host.placement() == null)
                && survey.silentHosts().isEmpty()
                && !survey.drainedHosts().contains(hostId)
                && plan.steps().isEmpty()
                && plan.problems().isEmpty()) {
            out.println("nothing to do: host " + hostId + " does not answer, and is in no group of the hosts "
                    + survey.hosts().keySet());
        } else if (moves.isDryRun) {
            print(plan(admin, Set.of(hostId), false));
        } else {
            admin.drain(hostId, out::println);
        }
    }

    @Command(description = "Let a running host have replicas again: end its drain, and join the groups that miss it.")
    void readmit(
            @Mixin final HostAddresses at, @Parameters(paramLabel = "I", description = "The host.") final int hostId) {
        out.println("done: replicas started=" + admin(at).readmit(hostId, out::println));
    }

    @Command(description = "Pause placement, also beyond restarts. Steps that have begun go on.")
    void pause(@Mixin final HostAddresses at) {
        admin(at).pausePlacement(true);
        out.println("placement is paused");
    }

    @Command(description = "Let placement go on after a pause.")
    void resume(@Mixin final HostAddresses at) {
        admin(at).pausePlacement(false);
        out.println("placement goes on");
    }

    private static BalancePlan plan(final HostAdmin admin, final Set<Integer> leaving, final boolean spreads) {
        final GroupWeights weights = GroupWeights.measure(admin::survey);
        return new BalancePlan(admin.survey(), leaving, spreads, weights, Tolerance.NARROW, Faults.NONE);
    }

    private HostAdmin admin(final HostAddresses at) {
        if (hasGroupOption.getAsBoolean()) {
            throw new IllegalArgumentException("--group does not apply to the commands of 'hosts'; omit it");
        }
        if (at.addresses == null) {
            throw new IllegalArgumentException("no hosts given; write --at HOST:PORT, or set the variable BALSA_AT");
        }
        return HostAdmin.of(ClientConfig.of(at.addresses));
    }

    private void print(final BalancePlan plan) {
        final List<List<BalanceStep>> groups = plan.steps();
        groups.forEach(steps -> steps.forEach(out::println));
        plan.problems().forEach(problem -> out.println("cannot move " + problem));
        out.println("dry run: groups to change=" + groups.size() + ", problems="
                + plan.problems().size());
    }

    private static int[] orNone(final int @Nullable [] ids) {
        return ids == null ? new int[0] : ids;
    }

    private record GroupRange(int first, int last) {
        private static final int PART = 2000;
        private static final int MAX_COUNT = 100_000;

        static GroupRange parse(final String text) {
            final Matcher range = RANGE.matcher(text);
            if (range.matches()) {
                final long first = Long.parseLong(range.group(1));
                final long last = range.group(2) == null ? first : Long.parseLong(range.group(2));
                if (first <= last && last <= Integer.MAX_VALUE && last - first < MAX_COUNT) {
                    return new GroupRange((int) first, (int) last);
                }
            }
            throw new IllegalArgumentException("not a range of groups: \"" + text
                    + "\"; write an id, or FIRST-LAST with at most " + MAX_COUNT + " groups");
        }

        int count() {
            return last - first + 1;
        }

        /** Passes the first id and the count of each part, so that the caller can show its progress. */
        void inParts(final BiConsumer<Integer, Integer> action) {
            for (int done = 0; done < count(); done += PART) {
                action.accept(first + done, Math.min(PART, count() - done));
            }
        }
    }

    static final class HostAddresses {
        @Option(
                names = "--at",
                paramLabel = "ADDRESSES",
                description = "Client addresses of some hosts, as HOST:PORT,HOST:PORT; default: the variable BALSA_AT.")
        private @Nullable String addresses;
    }

    static final class MoveOptions {
        @Option(names = "--dry-run", description = "Print the steps, and change nothing.")
        private boolean isDryRun;

        @Option(
                names = "--parallel",
                paramLabel = "N",
                defaultValue = "4",
                description = "Groups that move at a time, 1 to 64; default: 4.")
        private int parallel;
    }
}
