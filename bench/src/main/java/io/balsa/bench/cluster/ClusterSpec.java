package io.balsa.bench.cluster;

import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.profile.Profile;
import io.balsa.kv.KvServer;
import io.balsa.kv.KvStateMachine;
import io.balsa.kv.tools.NodeProfile;
import io.balsa.rig.JavaProgram;
import io.balsa.rig.machine.SshSettings;

/**
 * Everything that is needed to start a {@link ProcessCluster}.
 *
 * @param program the program of a node. It gets {@code --config FILE} after its own arguments. It must exit when the process in the system
 *     property {@link KvServer#PARENT_PROPERTY} ends.
 * @param nodes JVM flags and settings of the nodes
 * @param hasTls whether all connections use TLS
 * @param ssh how to use the hosts of the topology
 */
public record ClusterSpec(JavaProgram program, NodeProfile nodes, boolean hasTls, Topology topology, SshSettings ssh) {
    /** Returns this build, with the service, the node settings and the topology of a profile. */
    public static ClusterSpec of(final Profile profile) {
        return new ClusterSpec(
                program(profile.settings()),
                profile.nodes(),
                false,
                Topology.of(profile.settings()),
                new SshSettings(
                        profile.settings().text(BenchSetting.HOSTS_SSH_CONFIG),
                        profile.settings().text(BenchSetting.HOSTS_JAVA),
                        profile.settings().text(BenchSetting.HOSTS_DIR)));
    }

    private static JavaProgram program(final BenchSettings settings) {
        final String service = settings.text(BenchSetting.SERVICE);
        final int groups = settings.integer(BenchSetting.CLUSTER_GROUPS);
        if (groups > 0) {
            return JavaProgram.of(
                    ServiceHost.class,
                    service.isEmpty() ? KvStateMachine.class.getName() : service,
                    Integer.toString(groups));
        }
        return service.isEmpty() ? JavaProgram.of(KvServer.class) : JavaProgram.of(ServiceNode.class, service);
    }

    /** Returns whether each process is a host with groups, and not a single node. */
    boolean runsHosts() {
        return program.mainClass().equals(ServiceHost.class.getName());
    }

    /** Returns this cluster with another build, JDK or service. */
    public ClusterSpec withProgram(final JavaProgram other) {
        return new ClusterSpec(other, nodes, hasTls, topology, ssh);
    }

    /** Returns this cluster with other JVM flags and node settings. */
    public ClusterSpec withNodes(final NodeProfile other) {
        return new ClusterSpec(program, other, hasTls, topology, ssh);
    }

    /** Returns this cluster with or without TLS. */
    public ClusterSpec withTls(final boolean isOn) {
        return new ClusterSpec(program, nodes, isOn, topology, ssh);
    }
}
