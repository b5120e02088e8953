package io.balsa.faults.run;

import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.rig.Child;
import io.balsa.rig.Clock;
import io.balsa.rig.Disk;
import io.balsa.rig.JavaProgram;
import io.balsa.rig.Ports;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.SimViolation;
import io.balsa.tools.ServerProcess;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import org.agrona.IoUtil;
import org.jspecify.annotations.Nullable;

/** A machine that runs one process of a node or a host after the other. Threading: the thread of the run. */
public final class Server implements AutoCloseable {
    private static final int DISK_MIB = 8 << 10;

    private final Site site;
    private final Member member;
    private final SimRandom random;
    private final Path folder;
    private final Path data;
    private final Path log;
    private final Properties identity = new Properties();
    private final @Nullable Disk disk;
    private final @Nullable Clock clock;
    private @Nullable Child process;
    private long checkedBytes;
    private boolean wasWiped;

    Server(final int id, final Site site, final boolean isPrivileged) throws IOException {
        this.site = site;
        member = new Member(id, site.network().address(id), Ports.free(), Ports.free());
        random = site.random("settings", id);
        folder = Files.createDirectories(site.folder().resolve("server-" + id));
        data = folder.resolve("disk/data");
        log = folder.resolve("log.txt");
        clock = isPrivileged ? new Clock(folder.resolve("clock")) : null;
        disk = isPrivileged ? Disk.ext4(folder.resolve("disk"), DISK_MIB) : null;
        identity.setProperty("cluster.id", Long.toString(Site.CLUSTER_ID));
        identity.setProperty("node.id", Integer.toString(id));
        identity.setProperty("data.dir", NodeConfig.settingOf(data));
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
        final List<String> command = site.commandOf(JavaProgram.of(ServerMain.class, arguments));
        process = Child.listenTo(
                site.network().on(id(), clock == null ? command : clock.on(command)),
                log,
                line -> subject.takeLine(this, line));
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
        requireNoLostEntries();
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
        requireNoLostEntries();
        wasWiped = false;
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

    /** The other replicas repair such a loss, so the clients would not notice that one server has failed to sync. */
    void requireNoLostEntries() {
        try (InputStream in = Files.newInputStream(log)) {
            in.skipNBytes(checkedBytes);
            final String text = new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
            checkedBytes += text.lastIndexOf('\n') + 1;
            text.lines()
                    .forEach(line -> SimViolation.require(
                            wasWiped || !line.contains("lacks entries that it once acknowledged"),
                            "durability",
                            "%s",
                            line));
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        if (process != null) {
            process.close();
        }
        if (disk != null) {
            disk.close();
        }
    }
}
