package io.balsa.node;

import static io.balsa.node.CountingMachine.ADD;
import static io.balsa.node.CountingMachine.countOf;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.tools.cluster.ClusterProgram;
import io.balsa.statemachine.StateMachine;
import io.balsa.testing.CapturedLog;
import io.balsa.tools.CommandLines;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Base of the tests whose hosts run {@link CountingMachine}s. */
abstract class CountingHosts {
    @RegisterExtension
    final CapturedLog events = new CapturedLog("io.balsa.node");

    private final Map<List<Integer>, CountingMachine> machines = new ConcurrentHashMap<>();

    @TempDir
    Path directory;

    TestHosts hosts;
    volatile IntConsumer beforeMachine = groupId -> {};
    volatile IntConsumer beforeLoadOnHost = hostId -> {};

    @AfterEach
    void closeHosts() {
        CloseHelper.close(hosts);
        assertThat(machines.values()).allMatch(machine -> machine.isClosed);
    }

    void start(final int count, final UnaryOperator<NodeConfig.Builder> settings) {
        hosts = new TestHosts(directory, count, this::newMachine, settings);
    }

    private StateMachine newMachine(final int hostId, final int groupId) {
        beforeMachine.accept(groupId);
        final CountingMachine machine = new CountingMachine();
        machine.beforeLoad = () -> beforeLoadOnHost.accept(hostId);
        final CountingMachine earlier = machines.put(List.of(hostId, groupId), machine);
        assertThat(earlier == null || earlier.isClosed)
                .as("the earlier machine is closed")
                .isTrue();
        return machine;
    }

    CountingMachine machine(final int hostId, final int groupId) {
        return machines.get(List.of(hostId, groupId));
    }

    /** Runs {@code scripts/cluster} for the first host, and returns its output. */
    String run(final int exitCode, final String words) {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        final PrintStream out = new PrintStream(bytes, true, UTF_8);
        final String[] arguments = (words + " --at " + hosts.clientAddresses().split(",", -1)[0]).split(" ", -1);
        final int found = CommandLines.run(
                ClusterProgram.commandLine(out, arguments).setErr(new PrintWriter(out, true, UTF_8)), out, arguments);
        System.out.println("$ " + words + "\n" + bytes.toString(UTF_8));
        assertThat(found).as(bytes.toString(UTF_8)).isEqualTo(exitCode);
        return bytes.toString(UTF_8);
    }

    long add(final int hostId, final int groupId) {
        return countOf(hosts.host(hostId).group(groupId).submit(ADD));
    }

    /** Sends a command to each group of a host, and returns the counts. */
    List<Long> addToAll(final int hostId) {
        final RaftHost host = hosts.host(hostId);
        return IntStream.of(host.groups())
                .mapToObj(groupId -> host.group(groupId).submit(ADD))
                .toList()
                .stream()
                .map(CountingMachine::countOf)
                .toList();
    }
}
