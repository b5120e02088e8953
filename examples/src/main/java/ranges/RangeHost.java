package ranges;

import io.balsa.client.ClientConfig;
import io.balsa.client.ClientException;
import io.balsa.client.GroupClient;
import io.balsa.consensus.Role;
import io.balsa.node.NodeConfig;
import io.balsa.node.RaftHost;
import io.balsa.rocksdb.SharedDatabase;
import io.balsa.typed.TypedClient;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.NoSuchElementException;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** One host of the service. It splits the large ranges that it leads. */
public final class RangeHost {
    /** Small, so that a short run sees many splits. A real service would split at some tens of megabytes. */
    private static final int MAX_KEYS = 100;

    private RangeHost() {}

    /** Runs a host with the given settings file, until the process ends. Create {@link Range#FIRST_GROUP} once, with a {@code HostAdmin}. */
    public static void main(final String[] arguments) throws IOException, InterruptedException {
        if (arguments.length != 1 || arguments[0].startsWith("-")) {
            System.out.println("Usage: ranges.RangeHost SETTINGS-FILE");
            return;
        }
        final Properties settings = new Properties();
        settings.load(new StringReader(Files.readString(Path.of(arguments[0]))));
        final NodeConfig config = NodeConfig.fromProperties(settings);
        final Set<Integer> large = ConcurrentHashMap.newKeySet();
        try (SharedDatabase database = SharedDatabase.open(Path.of(config.dataDirectory() + "-rocksdb"), 64 << 20);
                RaftHost host = RaftHost.launch(
                        config,
                        groupId -> new Range(database, groupId, keyCount -> {
                            if (keyCount > MAX_KEYS) {
                                large.add(groupId);
                            }
                        }));
                GroupClient client = GroupClient.open(ClientConfig.of(host))) {
            while (host.failure() == null) {
                for (final int groupId : large) {
                    large.remove(groupId);
                    splitIfLed(groupId, host, client);
                }
                Thread.sleep(100);
            }
        }
    }

    /** After a failure, the next new key of the range causes another attempt. An id that stays unused does no harm. */
    private static void splitIfLed(final int groupId, final RaftHost host, final GroupClient client) {
        try {
            if (host.group(groupId).status().role() == Role.LEADER) {
                final Range.Id id = (Range.Id) send(new Range.NewId(), Range.FIRST_GROUP, client);
                final Range.Result result = send(new Range.Split(id.groupId(), MAX_KEYS), groupId, client);
                if (result instanceof Range.Moved moved) {
                    System.out.println("range " + groupId + " has split: " + moved);
                }
            }
        } catch (final ClientException | NoSuchElementException e) {
            // The second exception means that the range has just left this host.
            System.out.println("range " + groupId + " may not have split: " + e.getMessage());
        }
    }

    private static Range.Result send(final Range.Command command, final int groupId, final GroupClient client) {
        return new TypedClient<>(client.group(groupId), Range.CODECS).command(command);
    }
}
