package io.balsa.bench.cluster;

import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.RaftHost;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** The program of a host with many groups. Its arguments are {@code CLASS GROUPS --config FILE}. */
public final class ServiceHost {
    private ServiceHost() {}

    /** Runs the host until it fails, or until the measuring process ends. */
    public static void main(final String[] arguments) throws IOException, InterruptedException {
        ServiceNode.watchParent();
        final int groups = Integer.parseInt(arguments[1]);
        // Exit explicitly, because the state machines may have started threads.
        try {
            final NodeConfig config = NodeConfig.builder()
                    // Each group has its own client. A client holds two connections while it looks for the leader.
                    .set(NodeSetting.MAX_CONNECTIONS, NodeSetting.MAX_CONNECTIONS.defaultValue() + 2L * groups)
                    .properties(ServiceNode.settings(arguments[3]))
                    .build();
            final RaftHost host = RaftHost.launch(config, groupId -> ServiceNode.machine(arguments[0]));
            Runtime.getRuntime().addShutdownHook(new Thread(host::close, "bench-host-shutdown"));
            final int[] members =
                    config.members().stream().mapToInt(Member::nodeId).toArray();
            IntStream.range(0, groups)
                    .mapToObj(groupId -> host.create(groupId, members))
                    .toList()
                    .forEach(CompletableFuture::join);
            host.awaitStop();
            System.err.println("the host stopped: " + Objects.toString(host.failure(), "on request"));
        } catch (final RuntimeException e) {
            System.err.println("the host cannot start: " + e);
        }
        System.exit(1);
    }
}
