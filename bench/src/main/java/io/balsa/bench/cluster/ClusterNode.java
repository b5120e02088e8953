package io.balsa.bench.cluster;

import io.balsa.disk.FileDisk;
import io.balsa.kv.KvServer;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.StageFile;
import io.balsa.node.StageSample;
import io.balsa.rig.Child;
import io.balsa.rig.machine.Machine;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;

/** One node of a {@link ProcessCluster}: its files and its process, on any machine. */
final class ClusterNode {

    private final Machine machine;
    private final Member member;
    private final List<String> command = new ArrayList<>();
    private long pid;

    ClusterNode(final int nodeId, final Machine machine) throws IOException {
        this.machine = machine;
        member = new Member(nodeId, machine.address(), machine.freePort(), machine.freePort());
    }

    Machine machine() {
        return machine;
    }

    Member member() {
        return member;
    }

    /** Returns the process id; 0 before the start and after a kill. */
    long pid() {
        return pid;
    }

    /** Returns addresses under which other nodes reach this node with a delay. Clients are not delayed. */
    Member behind(final long delayNs) throws IOException {
        final int peerPort = delayNs == 0 ? member.peerPort() : machine.relay(member.peerPort(), delayNs);
        return new Member(member.nodeId(), member.host(), peerPort, member.clientPort());
    }

    /** Adds the node's id and directory to the settings, and copies them and the program to the machine. */
    void configure(final ClusterSpec spec, final Properties settings) throws IOException {
        settings.setProperty("node.id", Integer.toString(member.nodeId()));
        settings.setProperty("data.dir", NodeConfig.settingOf(Path.of(file(""))));
        final ByteArrayOutputStream text = new ByteArrayOutputStream();
        settings.store(text, null);
        machine.write(file(".properties"), text.toByteArray());
        final List<String> flags = new ArrayList<>(spec.nodes().jvmArguments());
        flags.add("-D" + KvServer.PARENT_PROPERTY + "=" + machine.parentPid());
        command.addAll(machine.command(spec.program(), flags));
        command.addAll(List.of("--config", file(".properties")));
    }

    void start() throws IOException {
        pid = machine.start(command, file(".log"));
    }

    void kill() throws IOException {
        machine.kill(pid);
        pid = 0;
    }

    /** Throws if the process has ended without a {@link #kill}. The message has the last lines of its output. */
    void check(final Path logs) throws IOException {
        if (pid != 0 && !machine.isRunning(pid)) {
            final Path log = saveLog(logs);
            throw new IOException(
                    "a node has stopped: node=" + member + ", log=" + log + ", last lines=" + Child.lastLines(log));
        }
    }

    Path saveLog(final Path logs) throws IOException {
        final Path log = logs.resolve("node-" + member.nodeId() + ".log");
        machine.fetch(file(".log"), log);
        return log;
    }

    /** Copies the stage times to a temporary file, and returns them on the clock of this process. */
    Optional<StageFile> stageTimes(final Path copy) throws IOException {
        if (!machine.fetch(file("/" + StageFile.NAME), copy)) {
            return Optional.empty();
        }
        final StageFile times = StageFile.read(new FileDisk(), copy);
        // Delete the copy before the kernel writes it back, which would disturb the next load.
        Files.delete(copy);
        final long aheadNs = machine.clockAheadNs();
        return Optional.of(new StageFile(
                times.nodeId(),
                times.every(),
                times.samples().stream().map(sample -> earlier(sample, aheadNs)).toList()));
    }

    private static StageSample earlier(final StageSample sample, final long byNs) {
        return new StageSample(
                sample.index(),
                sample.receivedNs() - byNs,
                sample.appendedNs() - byNs,
                sample.sentNs() == StageSample.NEVER ? StageSample.NEVER : sample.sentNs() - byNs,
                sample.durableNs() - byNs,
                sample.committedNs() - byNs,
                sample.appliedNs() - byNs,
                sample.answeredNs() - byNs);
    }

    private String file(final String suffix) {
        return machine.folder() + "/node-" + member.nodeId() + suffix;
    }
}
