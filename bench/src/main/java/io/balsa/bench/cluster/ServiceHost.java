package io.balsa.bench.cluster;

import io.balsa.node.NodeConfig;
import java.io.IOException;
import java.util.Properties;

/** The program of a host with many groups. Its arguments are {@code CLASS GROUPS --config FILE}. */
public final class ServiceHost {
    private ServiceHost() {}

    /** See {@link ServiceNode#runHost}. */
    public static void main(final String[] arguments) throws IOException, InterruptedException {
        final int groups = Integer.parseInt(arguments[1]);
        final Properties settings = ServiceNode.settings(arguments[3]);
        ServiceNode.runHost(() -> config(settings), groups, groupId -> ServiceNode.machine(arguments[0]));
    }

    static NodeConfig config(final Properties settings) {
        return NodeConfig.builder().properties(settings).build();
    }
}
