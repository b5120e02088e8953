package io.balsa.bench;

import io.balsa.bench.cluster.ClusterForm;
import io.balsa.bench.cluster.Topology;
import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.profile.Profile;
import io.balsa.bench.profile.TimeOption;
import java.util.EnumMap;
import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options that say how many nodes a measured cluster has, and where they run. Each option overrides a setting of the profile. */
final class TopologyOptions {

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    private final Map<BenchSetting, String> given = new EnumMap<>(BenchSetting.class);

    @Option(
            names = "--nodes",
            order = 1,
            paramLabel = "N",
            description = "Number of nodes, 1 to 9. Default: 3, or one on each of several --hosts.")
    void nodes(final int count) {
        given.put(BenchSetting.CLUSTER_NODES, Integer.toString(count));
    }

    @Option(
            names = "--delay",
            order = 2,
            paramLabel = "TIME",
            description =
                    "Delay each message between two nodes, as in 20ms or 500us. A round trip grows by twice this time.")
    void delay(final String time) {
        given.put(BenchSetting.CLUSTER_DELAY_MS, TimeOption.millis(spec, "--delay", time));
    }

    @Option(
            names = "--slow-follower",
            order = 3,
            paramLabel = "TIME",
            description = "Delay each message to and from one follower by this further time.")
    void slowFollower(final String time) {
        given.put(BenchSetting.CLUSTER_SLOW_FOLLOWER_MS, TimeOption.millis(spec, "--slow-follower", time));
    }

    @Option(
            names = "--hosts",
            order = 4,
            paramLabel = "HOST,...",
            description = "Run the nodes on these machines, through ssh. Write HOST=ADDRESS if a node should listen on"
                    + " another address than the one that ssh reaches.")
    void hosts(final String hosts) {
        given.put(BenchSetting.HOSTS_NODES, hosts);
    }

    @Option(
            names = "--load-hosts",
            order = 5,
            paramLabel = "HOST,...",
            description = "Send the load from these machines, in equal parts. Default: from this machine.")
    void loadHosts(final String hosts) {
        given.put(BenchSetting.HOSTS_LOAD, hosts);
    }

    @Option(
            names = "--hosts-java",
            order = 6,
            paramLabel = "PATH",
            description = "The program java on the hosts. Default: java.")
    void java(final String path) {
        given.put(BenchSetting.HOSTS_JAVA, path);
    }

    @Option(
            names = "--hosts-dir",
            order = 7,
            paramLabel = "DIR",
            description =
                    "Directory for jars and data on the hosts. Default: .cache/balsa-bench in the home directory.")
    void directory(final String path) {
        given.put(BenchSetting.HOSTS_DIR, path);
    }

    @Option(
            names = "--ssh-config",
            order = 8,
            paramLabel = "FILE",
            description = "Configuration file for ssh. Default: your own.")
    void sshConfig(final String path) {
        given.put(BenchSetting.HOSTS_SSH_CONFIG, path);
    }

    /** Rejects these options, if any was given. The argument ends the sentence, as in "need --load". */
    void reject(final String reason) {
        if (!given.isEmpty()) {
            throw new ParameterException(
                    spec.commandLine(), "--nodes, --delay, --slow-follower and the options for hosts " + reason);
        }
    }

    /** Returns a profile with the given options, and checks its topology. */
    Profile applyTo(final Profile profile) {
        try {
            BenchSettings settings = profile.settings();
            final int hosts = given.getOrDefault(BenchSetting.HOSTS_NODES, "").split(",", -1).length;
            if (hosts > 1) {
                settings = settings.with(BenchSetting.CLUSTER_NODES, Integer.toString(hosts));
            }
            for (final Map.Entry<BenchSetting, String> option : given.entrySet()) {
                settings = settings.with(option.getKey(), option.getValue());
            }
            final Topology topology = Topology.of(settings);
            if (!topology.equals(Topology.DEFAULT)
                    && !settings.text(BenchSetting.CLUSTER_FORM).equals(ClusterForm.PROCESSES.word())) {
                throw new IllegalArgumentException(
                        "this topology needs cluster.form=processes: " + topology.describe());
            }
            return new Profile(profile.name(), settings, topology.applyTo(profile.nodes()));
        } catch (final IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()), e);
        }
    }
}
