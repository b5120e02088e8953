package io.balsa.faults.run;

import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.rig.Child;
import io.balsa.rig.Clock;
import io.balsa.rig.Disk;
import io.balsa.rig.JavaProgram;
import io.balsa.rig.Ports;
import io.balsa.rig.limits.Container;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.SimViolation;
import io.balsa.tools.ServerProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.jspecify.annotations.Nullable;

/** A machine that runs one process of a node or a host after the other. Threading: the thread of the run. */
public final class Server implements AutoCloseable {
    private static final int DISK_MIB = 8 << 10;

    private final Site site;
    private final Member member;
    private final int monitoringPort = Ports.free();
    private final SimRandom random;
    private final Path folder;
    private final Path data;
    private final ServerLog log;
    private final Properties identity = new Properties();
    private final @Nullable Disk disk;
    private final @Nullable Clock clock;
    private final @Nullable Container container;
    private @Nullable Child process;
    /** The last words of a JVM without heap, which it prints on its output. */
    private volatile String outOfMemory = "";

    private boolean wasWiped;

    Server(final int id, final Site site, final boolean isPrivileged, final @Nullable Container container)
            throws IOException {
        this.container = container;
        this.site = site;
        member = new Member(id, site.network().address(id), Ports.free(), Ports.free());
        random = site.random("settings", id);
        folder = Files.createDirectories(site.folder().resolve("server-" + id));
        data = folder.resolve("disk/data");
        log = new ServerLog(folder.resolve("log.txt"));
        clock = isPrivileged ? new Clock(folder.resolve("clock")) : null;
        disk = isPrivileged ? Disk.ext4(folder.resolve("disk"), DISK_MIB) : null;
        identity.setProperty("cluster.id", Long.toString(Site.CLUSTER_ID));
        identity.setProperty("node.id", Integer.toString(id));
        identity.setProperty("data.dir", NodeConfig.settingOf(data));
        identity.setProperty("monitoring.port", Integer.toString(monitoringPort));
        identity.setProperty("network.trusted", "1");
    }

    /** Sets the members, with the addresses that this server must use for them. */
    void meet(final List<Server> servers) throws IOException {
        final StringJoiner members = new StringJoiner(",");
        for (final Server other : servers) {
            final Member real = other.member;
            members.add(new Member(
                            real.nodeId(),
                            real.host(),
                            site.network().portBetween(id(), real.nodeId(), real.peerPort()),
                            site.network().portBetween(id(), real.nodeId(), real.clientPort()))
                    .toString());
        }
        identity.setProperty("members", members.toString());
    }

    public int id() {
        return member.nodeId();
    }

    public Member member() {
        return member;
    }

    /** Returns the settings that stay the same for all starts. The subject may add to them. */
    public Properties identity() {
        return identity;
    }

    /** Returns the generator for the other settings. */
    public SimRandom random() {
        return random;
    }

    /** Writes a file with the identity and further settings, and returns its path. */
    public String settingsFile(final Properties settings) {
        final Properties all = new Properties();
        all.putAll(settings);
        all.putAll(identity);
        final Path file = folder.resolve("settings.properties");
        try (Writer out = Files.newBufferedWriter(file)) {
            all.store(out, null);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        return file.toString();
    }

    /** Starts a process, and does not wait for it. */
    public void start(final Subject subject) throws IOException {
        final JavaProgram program = subject.program(this);
        final List<String> arguments = new ArrayList<>(List.of(program.mainClass()));
        arguments.addAll(program.arguments());
        final List<String> java = site.commandOf(JavaProgram.of(ServerMain.class, arguments), container);
        final List<String> command = site.network().on(id(), clock == null ? java : clock.on(java));
        final Predicate<String> listener = line -> {
            if (line.contains(ServerLog.OUT_OF_MEMORY)) {
                outOfMemory = line;
            }
            return subject.takeLine(this, line);
        };
        if (container == null) {
            process = Child.listenTo(command, log.file(), listener);
            return;
        }
        site.coolDisks();
        // After a power cut, the disk may be another device.
        container.limitDisk(disk().path());
        process = Child.listenTo(container.on(command), log.file(), listener);
        container.watch(process.handle());
    }

    public void awaitStart() {
        process().awaitLine(ServerProcess.servesLine(member), Patience.LIMIT);
    }

    public Child process() {
        return Objects.requireNonNull(process, "the server was never started");
    }

    /** Shuts the process down, which must succeed, and checks the rest of its log. */
    public void stop() {
        process().terminate().awaitSuccess(Patience.LIMIT);
        checkLog();
    }

    /** Kills the process, and deletes its data. */
    public void wipe() {
        process().requireRunning();
        process().close();
        IoUtil.delete(data.toFile(), false);
        wasWiped = true;
    }

    /** Reports that all groups have recovered from a {@link #wipe}. From now on, lost entries fail the run again. */
    public void onRecovered() throws IOException {
        checkLog();
        wasWiped = false;
    }

    int monitoringPort() {
        return monitoringPort;
    }

    boolean isPrivileged() {
        return disk != null;
    }

    Disk disk() {
        return Objects.requireNonNull(disk);
    }

    /** Sets how far the time of day is from the true one, and waits until the process sees that. */
    void shiftClock(final long seconds) throws IOException {
        Objects.requireNonNull(clock).shift(seconds);
        Patience.await("server " + id() + " sees its clock jump", () -> {
            final long beforeMs = System.currentTimeMillis();
            process().tell("");
            final long trueMs = Long.parseLong(process().awaitLine(ServerMain.CLOCK, Patience.LIMIT))
                    - TimeUnit.SECONDS.toMillis(seconds);
            return beforeMs <= trueMs && trueMs <= System.currentTimeMillis()
                    ? ""
                    : "it is off by " + (trueMs - beforeMs) + " ms";
        });
    }

    Container container() {
        return Objects.requireNonNull(container);
    }

    /** Fails the run if the new lines of the log report lost entries, or a lack of memory. */
    void checkLog() {
        log.check(wasWiped);
    }

    /** Checks the log, and returns the group of each hand-over since the last call. */
    List<Integer> takeHandOvers() {
        checkLog();
        return log.takeHandOvers();
    }

    /** Fails the run if a process has died for its memory. No fault excuses that. */
    void requireNoDeathByMemory() throws IOException {
        if (process != null && !process.isRunning()) {
            // Waits for the rest of its output.
            process.close();
        }
        SimViolation.require(outOfMemory.isEmpty(), "memory", "server %d has stopped: %s", id(), outOfMemory);
        SimViolation.require(
                container == null || container.use().memoryKills() == 0,
                "memory",
                "server %d was killed above the limit of its container",
                id());
        if (process != null) {
            checkLog();
        }
    }

    @Override
    public void close() throws IOException {
        if (process != null) {
            process.close();
        }
        CloseHelper.close(container);
        if (disk != null) {
            disk.close();
        }
    }
}
