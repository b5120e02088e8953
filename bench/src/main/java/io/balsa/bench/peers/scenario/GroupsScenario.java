package io.balsa.bench.peers.scenario;

import io.balsa.bench.peers.PeerModules;
import io.balsa.bench.peers.PeersPlan;
import io.balsa.bench.peers.balsa.BalsaSystem;
import io.balsa.bench.peers.system.Contender;
import io.balsa.bench.peers.trial.GroupCase;
import io.balsa.bench.peers.trial.PeerLoad;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Compares hosts that have many groups with a single node, and with other systems. */
final class GroupsScenario extends Scenario {
    /** The other systems that can run several groups. They have files and threads for each, so they get no more than the limit below. */
    private static final List<String> WITH_GROUPS = List.of("jraft", "ratis");

    private static final int MOST_PEER_GROUPS = 100;
    /** The number of groups that the state machines share, in the comparison with a group for each. */
    private static final int FEW_GROUPS = 3;

    private static final int MOST_GROUPS = 50_000;
    private static final int OUTSTANDING = 1_024;

    @Option(
            names = "--groups",
            paramLabel = "N",
            split = ",",
            description = "Compare hosts that have these numbers of Raft groups with a single node: under load, idle,"
                    + " beside a bad group, at their start, after kills, and while the log is collected. SOFAJRaft and Ratis run with each number from 2 to 100."
                    + " Takes one value each of --outstanding (1024), --rates (1000) and --bytes.")
    private List<Integer> groups = new ArrayList<>();

    @Option(
            names = "--cases",
            paramLabel = "CASE",
            split = ",",
            description = "With --groups: measure only these cases beside rate and latency: flood, slow, idle, kill,"
                    + " return, create, restart, collection. Default: all.")
    private @Nullable List<String> cases;

    @Option(
            names = "--base",
            paramLabel = "JAR",
            description = "With --groups: also measure the build in this balsa.jar, as a single node and with the"
                    + " largest number of groups.")
    @Nullable
    Path baseJar;

    GroupsScenario() {
        super("--groups", "--delay");
    }

    @Override
    boolean isChosen() {
        return !groups.isEmpty();
    }

    @Override
    PeersPlan plan(final CommonOptions options, final PeerModules modules) {
        groups.forEach(count -> options.checkRange(option, count, 1, MOST_GROUPS));
        return options.plan(contenders(options), loads(options), 1);
    }

    private List<String> contenders(final CommonOptions options) {

        final Set<String> names = new LinkedHashSet<>(List.of(BalsaSystem.NAME));
        groups.stream().sorted().forEach(count -> names.add(new Contender(BalsaSystem.NAME, count).name()));
        final int most = Collections.max(groups);
        if (most > FEW_GROUPS) {
            names.add(new Contender(BalsaSystem.NAME, FEW_GROUPS, most).name());
        }
        if (baseJar != null) {
            options.check(Files.isRegularFile(baseJar), "--base: no such file: " + baseJar);
            names.addAll(List.of(BalsaSystem.Base.NAME, new Contender(BalsaSystem.Base.NAME, most).name()));
        }
        for (final String system : options.with == null ? WITH_GROUPS : options.with) {
            options.check(
                    WITH_GROUPS.contains(system) || system.equals(BalsaSystem.NAME),
                    "--with: no system with groups: name=" + system + "; there are balsa, "
                            + String.join(", ", WITH_GROUPS));
            groups.stream()
                    .filter(count -> count > 1 && count <= MOST_PEER_GROUPS)
                    .sorted()
                    .forEach(count -> names.add(new Contender(system, count).name()));
        }
        return List.copyOf(names);
    }

    private List<PeerLoad> loads(final CommonOptions options) {
        final int size = options.only(option, "--bytes", options.bytes, options.bytes.get(0));
        final PeerLoad closed =
                PeerLoad.closed(options.only(option, "--outstanding", options.outstanding, OUTSTANDING), size);
        final PeerLoad open = PeerLoad.open(options.only(option, "--rates", options.rates, options.rates.get(0)), size);
        final List<PeerLoad> all = Stream.of(GroupCase.values())
                .map(special -> (special == GroupCase.COLLECTION ? closed : open).in(special))
                .toList();
        final List<String> known = all.stream().map(PeerLoad::key).toList();
        final List<String> wanted = cases == null ? known : cases;
        options.check(
                known.containsAll(wanted),
                "--cases: unknown case in " + wanted + "; there are " + String.join(", ", known));
        return Stream.concat(Stream.of(closed, open), all.stream().filter(load -> wanted.contains(load.key())))
                .toList();
    }
}
