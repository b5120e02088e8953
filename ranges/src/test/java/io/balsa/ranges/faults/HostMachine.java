package io.balsa.ranges.faults;

import io.balsa.node.Member;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.SimViolation;
import io.balsa.tools.ServerProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A host with a disk and a clock of its own. The disk is an ext4 file system in an image, and libfaketime moves the clock. */
final class HostMachine implements AutoCloseable {
    static final int COUNT = 4;
    static final int PEER_PORT = 7001;
    static final List<Member> MEMBERS = IntStream.rangeClosed(1, COUNT)
            .mapToObj(id -> new Member(id, RoutedNetwork.addressOf(id), PEER_PORT, 8001))
            .toList();
    static final String ADDRESSES = MEMBERS.stream().map(Member::clientAddress).collect(Collectors.joining(","));

    /** EXT4_IOC_SHUTDOWN with EXT4_GOING_FLAGS_NOLOGFLUSH: the file system stops, and writes neither its data nor its journal. */
    private static final String SHUT_DOWN =
            "open(my $disk, '<', $ARGV[0]) or die $!; ioctl($disk, 0x8004587D, my $how = pack('L', 2)) or die $!";

    private final int id;
    private final RoutedNetwork network;
    private final SimRandom random;
    private final Path folder;
    private final Path image;
    private final Path disk;
    private final Path clock;
    private final Path log;
    private final Path unsynced;
    private final BlockingQueue<String> output = new LinkedBlockingQueue<>();
    private JavaProcess process;
    private boolean isMounted;

    HostMachine(final int id, final RoutedNetwork network, final long seed, final Path parent) {
        this.id = id;
        this.network = network;
        random = SimRandom.of(seed, "settings", id);
        folder = parent.resolve("host-" + id);
        image = folder.resolve("disk.img");
        disk = folder.resolve("disk");
        clock = folder.resolve("clock");
        log = folder.resolve("log.txt");
        unsynced = disk.resolve("unsynced");
    }

    void install() throws IOException {
        Files.createDirectories(disk);
        Files.writeString(clock, "+0");
        Shell.run("truncate", "--size", "8G", image);
        Shell.run("mkfs.ext4", "-q", "-F", "-N", "100000", "-J", "size=32", image);
        mount();
    }

    private void mount() {
        // The journal is then written when the host syncs, and not every five seconds.
        Shell.run("mount", "-o", "loop,commit=300", image, disk);
        isMounted = true;
    }

    /** Starts the process with new settings, and does not wait for it. */
    void start() throws IOException {
        final List<String> prefix = new ArrayList<>(network.on(id));
        Collections.addAll(
                prefix,
                "env",
                "LD_PRELOAD=" + System.getProperty("balsa.faketime"),
                "FAKETIME_TIMESTAMP_FILE=" + clock,
                "FAKETIME_CACHE_DURATION=1",
                "FAKETIME_DONT_FAKE_MONOTONIC=1",
                "FAKETIME_FORCE_MONOTONIC_FIX=0",
                "NO_FAKE_STAT=1");
        final List<Object> arguments = new ArrayList<>(List.of(
                "serve",
                "--cluster-id",
                1,
                "--node-id",
                id,
                "--data-dir",
                disk.resolve("data"),
                "--members",
                MEMBERS.stream().map(Member::toString).collect(Collectors.joining(","))));
        for (final String setting : List.of(
                "admin.users=*",
                "network.trusted=1",
                // The longer faults make placement replace a host.
                "placement.replace.ms=6000",
                "segment.bytes=4m",
                "snapshot.entries=" + (200 << random.below(5)),
                "log.tail.entries=" + (20 << random.below(5)),
                "ranges.memory.bytes=" + (32 << 20),
                "ranges.split.bytes=" + Reshaper.SPLIT_BYTES,
                // With the low rate, busy ranges split. With the high one, even busy ranges merge.
                "ranges.split.rate=" + (random.happens(0.3) ? 200 : 1_000_000),
                "ranges.quiet.ms=1000")) {
            Collections.addAll(arguments, "--set", setting);
        }
        output.clear();
        process = new JavaProcess(prefix, HostProgram.class, arguments, log, output::add);
    }

    void awaitStart() {
        awaitLine(ServerProcess.servesLine(MEMBERS.get(id - 1)));
    }

    private String awaitLine(final String start) {
        final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(Shell.PATIENCE_SECONDS);
        for (String line = output.poll(); ; line = output.poll()) {
            if (line == null) {
                process.requireRunning();
                SimViolation.require(
                        System.nanoTime() - endNs < 0, "liveness", "host %d does not print: %s", id, start);
                Shell.letPass(10);
            } else if (line.startsWith(start)) {
                return line.substring(start.length());
            }
        }
    }

    JavaProcess process() {
        return process;
    }

    /** The other replicas repair such a loss, so the clients would not notice that one host has failed to sync. */
    void requireNoLostEntries() throws IOException {
        for (final String line : Files.readAllLines(log, StandardCharsets.ISO_8859_1)) {
            SimViolation.require(!line.contains("lacks entries that it once acknowledged"), "durability", "%s", line);
        }
    }

    /** Loses all that the host has not synced. Its process must be dead. */
    void cutPower() throws IOException {
        Files.writeString(unsynced, "lost");
        Shell.run("perl", "-e", SHUT_DOWN, disk);
    }

    /** Mounts the disk after a power cut. Returns whether a write without a sync was really lost. */
    boolean boot() throws IOException {
        unmount();
        mount();
        final boolean isLost = !Files.exists(unsynced) || Files.size(unsynced) == 0;
        Files.deleteIfExists(unsynced);
        return isLost;
    }

    /** Sets how far the host's time of day is from the true one, and waits until its process sees that. */
    void shiftClock(final long seconds) throws IOException {
        final Path next = Files.writeString(folder.resolve("clock.next"), String.format(Locale.ROOT, "%+d", seconds));
        Files.move(next, clock, StandardCopyOption.ATOMIC_MOVE);
        Shell.await("host " + id + " sees its clock jump", () -> {
            final long beforeMs = System.currentTimeMillis();
            process.sendByte();
            final long trueMs = Long.parseLong(awaitLine(HostProgram.CLOCK)) - TimeUnit.SECONDS.toMillis(seconds);
            return beforeMs <= trueMs && trueMs <= System.currentTimeMillis()
                    ? ""
                    : "it is off by " + (trueMs - beforeMs) + " ms";
        });
    }

    private void unmount() {
        Shell.run("umount", disk);
        isMounted = false;
    }

    @Override
    public void close() {
        if (process != null) {
            process.kill();
        }
        if (isMounted) {
            unmount();
        }
    }
}
