package overgrpc;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A {@link Node} in a child process. Its input is a pipe, so it also stops if this process is killed. */
final class NodeProcess {
    /** What a node has printed last: its leader, and its {@link Store#summary}. */
    record State(int leaderId, String summary) {}

    private static final Pattern STATE = Pattern.compile("leader=(\\d) (.*)");

    private final int id;
    private final Process process;
    private volatile State state = new State(0, "starting");

    NodeProcess(final int id, final Path directory, final List<Integer> ports, final PrintStream out)
            throws IOException {
        this.id = id;
        final List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add("-XX:TieredStopAtLevel=1"); // A short run is faster without the optimizing compiler.
        command.add("-Djava.util.logging.SimpleFormatter.format=%5$s%n"); // One line for each event of the log.
        command.addAll(List.of("-cp", System.getProperty("java.class.path")));
        command.addAll(List.of(Node.class.getName(), Integer.toString(id), directory.toString()));
        ports.forEach(port -> command.add(port.toString()));
        process = new ProcessBuilder(command).redirectErrorStream(true).start();
        new Thread(() -> process.inputReader().lines().forEach(line -> onLine(line, out)), "output-" + id).start();
    }

    State state() throws IOException {
        if (!process.isAlive()) {
            throw new IOException(
                    "a node has ended: id=" + id + ", exitCode=" + process.exitValue() + "; see its output");
        }
        return state;
    }

    void propose(final List<String> commands) throws IOException {
        process.outputWriter(UTF_8).append(String.join("\n", commands) + "\n").flush();
    }

    /** Sends SIGKILL, and waits for the end. Unlike the process, its handle leaves the output open for the reader. */
    void kill() {
        process.toHandle().destroyForcibly();
        process.onExit().join();
    }

    private void onLine(final String line, final PrintStream out) {
        final Matcher matcher = STATE.matcher(line);
        if (matcher.matches()) {
            state = new State(Integer.parseInt(matcher.group(1)), matcher.group(2));
        } else {
            out.println("  node " + id + ": " + line);
        }
    }
}
