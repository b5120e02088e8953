package io.balsa.faults.registers;

import io.balsa.disk.FileDisk;
import io.balsa.node.NodeConfig;
import io.balsa.node.RaftHost;
import io.balsa.node.RaftNode;
import io.balsa.simulation.groups.RangeMachine;
import io.balsa.simulation.service.RegisterMachine;
import io.balsa.statemachine.StateMachine;
import io.balsa.tools.ServerProcess;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import java.util.function.UnaryOperator;
import picocli.CommandLine;

/** The process of a node, or of a host with groups that can split. It prints a line for each applied command. */
public final class RegisterServer {
    static final String NODE = "node";
    static final String HOST = "host";
    static final String SLOW = "slow";
    static final String FAST = "fast";

    private static final FileOutputStream OUTPUT = new FileOutputStream(FileDescriptor.out);

    private RegisterServer() {}

    /** The arguments are the kind of server, the file with its settings, and the speed of its service. */
    public static void main(final String[] arguments) throws IOException, InterruptedException {
        final Properties settings = new Properties();
        try (Reader in = Files.newBufferedReader(Path.of(arguments[1]))) {
            settings.load(in);
        }
        final NodeConfig config = NodeConfig.fromProperties(settings);
        final UnaryOperator<StateMachine> speed = arguments[2].equals(SLOW) ? SlowService::around : machine -> machine;
        final ServerProcess server = arguments[0].equals(NODE) ? node(config, speed) : host(config, speed);
        System.exit(server.serve(new CommandLine(CommandLine.Model.CommandSpec.create())));
    }

    private static ServerProcess node(final NodeConfig config, final UnaryOperator<StateMachine> speed) {
        final RaftNode node = RaftNode.launch(
                config,
                speed.apply(new RegisterMachine(
                        NodeClient.REGISTERS,
                        operationId -> Long.BYTES,
                        (index, sessionId, operationId, hash) ->
                                print(new AppliedCommand(0, index, operationId, hash)))));
        return new ServerProcess(config, node::awaitStop, node::failure, node::close);
    }

    private static ServerProcess host(final NodeConfig config, final UnaryOperator<StateMachine> speed) {
        final RaftHost host = RaftHost.launch(
                config,
                groupId -> speed.apply(new RangeMachine(
                                groupId,
                                new FileDisk(),
                                (index, writeId, hash) -> print(new AppliedCommand(groupId, index, writeId, hash)))
                        .stored()));
        return new ServerProcess(config, host::awaitStop, host::failure, host::close);
    }

    /** Writes the line with one call: the process may be killed at any moment. */
    private static void print(final AppliedCommand command) {
        try {
            OUTPUT.write((command.line() + "\n").getBytes(StandardCharsets.US_ASCII));
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
