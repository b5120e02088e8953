package io.balsa.bench.cluster;

import io.balsa.kv.KvStateMachine;
import io.balsa.kv.tools.NodeProfile;
import io.balsa.node.NodeConfig;
import io.balsa.node.RaftHost;
import io.balsa.node.RaftNode;
import java.util.List;
import java.util.Properties;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/** The program of a {@link Worker} that launches one node or host after the other, and so keeps its compiled code. */
public final class NodeJvm {
    private NodeJvm() {}

    /** @param config the file with the settings of the node to launch; null to stop the running node */
    record Request(@Nullable String config) {}

    /** @param changedStatics see {@link ServiceClasses#changedFields} */
    record Done(List<String> changedStatics) {}

    /** Takes the arguments of a {@link ClusterSpec#program}: none for the store, {@code CLASS} for a service, or {@code CLASS GROUPS}. */
    public static void main(final String[] arguments) {
        Worker.serve(caller -> {
            final ServiceClasses service = new ServiceClasses(
                    arguments.length == 0 ? KvStateMachine.class.getName() : arguments[0],
                    NodeJvm.class.getClassLoader());
            final int groups = arguments.length < 2 ? 0 : Integer.parseInt(arguments[1]);
            AutoCloseable running = null;
            while (true) {
                final String config = caller.take(Request.class).config();
                if (config == null) {
                    CloseHelper.close(running);
                    running = null;
                    service.reset();
                    // Only a collection releases the direct buffers of the old node.
                    System.gc();
                } else {
                    running = launch(ServiceNode.settings(config), service, groups);
                }
                caller.answer(new Done(service.changedFields()));
            }
        });
    }

    private static AutoCloseable launch(final Properties settings, final ServiceClasses service, final int groups) {
        if (groups == 0) {
            return RaftNode.launch(NodeProfile.defaults().properties(settings).build(), service.newMachine());
        }
        final NodeConfig config = ServiceHost.config(settings, groups);
        final RaftHost host = RaftHost.launch(config, groupId -> service.newMachine());
        ServiceNode.createGroups(host, config, groups);
        return host;
    }
}
