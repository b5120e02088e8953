package io.balsa.simulation.process;

import io.balsa.node.NodeConfig;
import io.balsa.node.RaftNode;
import io.balsa.simulation.service.RegisterMachine;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Properties;

/**
 * Runs a node as a separate process, for a {@link ProcessRun}. It prints a line for each applied command. It shuts down when its input
 * ends, which also happens when the run has ended.
 */
public final class ProcessNode {
    private static final FileOutputStream OUTPUT = new FileOutputStream(FileDescriptor.out);

    private ProcessNode() {}

    /** Runs a node. Each argument is a setting with its value, as in a properties file. */
    public static void main(final String[] arguments) throws IOException {
        final RegisterMachine registers = new RegisterMachine(
                ProcessRun.REGISTERS,
                operationId -> Long.BYTES,
                (index, sessionId, operationId, hash) -> print(new AppliedCommand(0, index, operationId, hash)));
        final RaftNode node = RaftNode.launch(config(arguments), registers);
        awaitEndOfInput();
        node.close();
    }

    static NodeConfig config(final String[] arguments) throws IOException {
        final Properties settings = new Properties();
        settings.load(new StringReader(String.join("\n", arguments)));
        return NodeConfig.fromProperties(settings);
    }

    static void awaitEndOfInput() throws IOException {
        while (System.in.read() >= 0) {
            // Only the end of the input matters.
        }
    }

    /** Write the line with one call: the process may be killed at any moment. */
    static void print(final AppliedCommand command) {
        try {
            OUTPUT.write((command.line() + "\n").getBytes(StandardCharsets.US_ASCII));
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
