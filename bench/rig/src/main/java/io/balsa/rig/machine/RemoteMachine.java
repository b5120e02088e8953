package io.balsa.rig.machine;

import io.balsa.rig.Child;
import io.balsa.rig.ChildFailure;
import io.balsa.rig.JavaProgram;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;

/** Another machine, reached through {@link Ssh}. A {@link HostAgent} does the work there. Each failure names the host. */
public final class RemoteMachine implements Machine {
    /** Checks for Java, and deletes jars that are a month old. Prints the connection, the directory, and the remaining jars. */
    private static final String PREPARE = String.join(
            "; ",
            "command -v \"$2\" >/dev/null || { echo \"no Java: $2; install JDK 25 or later, or name it with --hosts-java\"; exit 1; }",
            "umask 077",
            "mkdir -p -- \"$1/balsa-jars\" && cd -- \"$1\" || { echo '; name another directory with --hosts-dir'; exit 1; }",
            "find balsa-jars -name 'balsa-*.jar*' -mtime +30 -exec rm -f {} +",
            "{ echo \"$SSH_CONNECTION\"; pwd; ls balsa-jars; } | sed s/^/" + Ssh.MARK + "/");
    /** The program starts only after the agent knows its process id. So the agent can always kill it. */
    private static final String SPAWN = "echo; echo " + Ssh.MARK + "$$; read adopted && exec \"$@\"";

    private static final List<String> AGENT_FLAGS = List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");
    private static final int CLOCK_READINGS = 16;
    private static final int CONNECT_TIMEOUT_MS = 5_000;
    private static final Duration LOGIN_TIMEOUT = Duration.ofSeconds(30);

    private final Ssh ssh;
    private final String java;
    private final String address;
    private final RemoteJars jars;
    private final Process agent;
    private final List<Child> sessions = new CopyOnWriteArrayList<>();
    private final AgentLink link;
    private final String folder;

    /**
     * Copies this program to a host, and starts the agent.
     *
     * @param host a destination of ssh, optionally followed by {@code =ADDRESS}; the default address is the one that ssh reaches
     */
    public RemoteMachine(final String host, final SshSettings settings) throws IOException {
        final String[] parts = host.split("=", 2);
        ssh = new Ssh(parts[0], settings.configFile());
        java = settings.java();
        final String directory = settings.directory().replaceFirst("^(~(?=/|$)|$)", ".");
        final List<String> facts = ssh.run(PREPARE, List.of(directory, java), new byte[0]);
        final String[] connection =
                facts.size() < 2 ? new String[0] : facts.get(0).split(" ", -1);
        if (connection.length < (parts.length == 2 ? 1 : 3)) {
            throw new IOException("a host does not report its address: host=" + host
                    + "; it needs a POSIX shell. Write HOST=ADDRESS");
        }
        final String plain = parts.length == 2 ? parts[1] : connection[2];
        address = plain.contains(":") && !plain.startsWith("[") ? "[" + plain + "]" : plain;
        jars = new RemoteJars(ssh, facts.get(1) + "/balsa-jars", facts.subList(2, facts.size()));
        final List<String> command = command(JavaProgram.of(HostAgent.class, facts.get(1), address), AGENT_FLAGS);
        agent = ssh.builder("exec \"$@\"", command).redirectErrorStream(true).start();

        link = new AgentLink(agent.getInputStream(), agent.getOutputStream(), this::endSessions);
        try {
            folder = call(String.class, "folder");
        } catch (final IOException e) {
            endSessions();
            throw new IOException(
                    e.getMessage() + "; it needs JDK 25 or later (--hosts-java), and a writable --hosts-dir", e);
        }
    }

    private void endSessions() {
        agent.toHandle().destroyForcibly();
        sessions.forEach(Child::beginKill);
    }

    /** Calls a method of the agent's {@link LocalMachine}. */
    private synchronized <T> T call(final Class<T> type, final String method, final Object... arguments)
            throws IOException {
        try {
            link.send(HostAgent.JSON.writeValueAsString(new HostAgent.Call(method, List.of(arguments))));
            final HostAgent.Answer answer = HostAgent.JSON.readValue(link.receive(), HostAgent.Answer.class);
            if (answer.failure() != null) {
                throw new IOException(answer.failure());
            }
            return HostAgent.JSON.convertValue(answer.value(), type);
        } catch (final IOException e) {
            throw new IOException("a host has failed: host=" + ssh.destination() + ", cause=" + e.getMessage(), e);
        }
    }

    /** Checks that the host can listen on its address, and that the caller can connect to it. */
    public void checkReachable() throws IOException {
        final int port = freePort();
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            call(Void.class, "acceptOnce", port);
            socket.connect(new InetSocketAddress(address, port), CONNECT_TIMEOUT_MS);
        } catch (final IOException e) {
            throw new IOException(
                    "cannot connect to a port of a host: host=" + ssh.destination() + ", address=" + address + ":"
                            + port
                            + ", cause=" + e.getMessage() + "; allow the TCP ports " + LocalMachine.PORTS
                            + ", or write HOST=ADDRESS",
                    e);
        }
    }

    @Override
    public String address() {
        return address;
    }

    @Override
    public String java() {
        return java;
    }

    @Override
    public String folder() {
        return folder;
    }

    @Override
    public String memoryFolder() throws IOException {
        return call(String.class, "memoryFolder");
    }

    @Override
    public long parentPid() throws IOException {
        return call(Long.class, "parentPid");
    }

    /** The error is at most half of the shortest round trip. */
    @Override
    public long clockAheadNs() throws IOException {
        long shortestNs = Long.MAX_VALUE;
        long aheadNs = 0;
        for (int i = 0; i < CLOCK_READINGS; i++) {
            final long sentNs = System.nanoTime();
            final long remoteNs = call(Long.class, "nanoTime");
            final long roundTripNs = System.nanoTime() - sentNs;
            if (roundTripNs < shortestNs) {
                shortestNs = roundTripNs;
                aheadNs = remoteNs - sentNs - roundTripNs / 2;
            }
        }
        return aheadNs;
    }

    @Override
    public int freePort() throws IOException {
        return call(Integer.class, "freePort");
    }

    @Override
    public int relay(final int targetPort, final long delayNs) throws IOException {
        return call(Integer.class, "relay", targetPort, delayNs);
    }

    @Override
    public String install(final Path classes) throws IOException {
        return jars.install(classes);
    }

    @Override
    public void createFolder(final String path) throws IOException {
        call(Void.class, "createFolder", path);
    }

    @Override
    public void delete(final String path) throws IOException {
        call(Void.class, "delete", path);
    }

    @Override
    public void write(final String file, final byte[] content) throws IOException {
        call(Void.class, "write", file, content);
    }

    @Override
    public boolean fetch(final String file, final Path target) throws IOException {
        final long length = call(Long.class, "length", file);
        if (length >= 0) {
            try (OutputStream out = Files.newOutputStream(target)) {
                for (long offset = 0; offset < length; offset += LocalMachine.CHUNK_BYTES) {
                    out.write(call(byte[].class, "read", file, offset));
                }
            }
        }
        return length >= 0;
    }

    @Override
    public long start(final List<String> command, final String log) throws IOException {
        return call(Long.class, "start", command, log);
    }

    @Override
    public Child spawn(final List<String> command, final Path errors, final Predicate<String> listener)
            throws IOException {
        final Child session = Child.listenTo(
                ssh.builder(SPAWN, command).command(),
                errors,
                line -> !line.startsWith(Ssh.MARK) && listener.test(line));
        sessions.add(session);
        try {
            call(Void.class, "adopt", Long.parseLong(session.awaitLine(Ssh.MARK, LOGIN_TIMEOUT)));
            session.tell("");
        } catch (final ChildFailure e) {
            throw new IOException("a host cannot start a program: host=" + ssh.destination() + "; see " + errors, e);
        }
        return session;
    }

    @Override
    public boolean isRunning(final long pid) throws IOException {
        return call(Boolean.class, "isRunning", pid);
    }

    @Override
    public void kill(final long pid) throws IOException {
        call(Void.class, "kill", pid);
    }

    @Override
    public void pause(final boolean isPaused) throws IOException {
        call(Void.class, "pause", isPaused);
    }

    @Override
    public void pauseOne(final long pid, final boolean isPaused) throws IOException {
        call(Void.class, "pauseOne", pid, isPaused);
    }

    @Override
    public void runTool(final String mainClass, final List<String> arguments) throws IOException {
        call(Void.class, "runTool", mainClass, arguments);
    }

    @Override
    public ProcessUse use() throws IOException {
        return call(ProcessUse.class, "use");
    }

    @Override
    public long processorNs() throws IOException {
        return call(Long.class, "processorNs");
    }

    @Override
    public void findDescendants() throws IOException {
        call(Void.class, "findDescendants");
    }

    @Override
    public long counter(final long pid, final String file, final String name) throws IOException {
        return call(Long.class, "counter", pid, file, name);
    }

    /** Waits until the agent has cleaned up. An agent that is cut off cleans up by itself. */
    @Override
    public void close() {
        link.close();
        Ssh.awaitOrKill(agent, AgentLink.SILENCE_SECONDS);
        endSessions();
    }
}
