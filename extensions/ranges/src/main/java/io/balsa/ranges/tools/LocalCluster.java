package io.balsa.ranges.tools;

import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.tools.ClusterException;
import io.balsa.tools.ClusterTls;
import io.balsa.tools.DetachedProcess;
import io.balsa.tools.Polling;
import io.balsa.tools.ServerProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The processes of hosts on this machine. */
final class LocalCluster {
    static final String FOLDER_HELP = "Folder of the cluster on this machine; default: data/ranges in Balsa's folder.";

    private static final Duration PATIENCE = Duration.ofMinutes(2);

    final LocalSettings settings;

    LocalCluster(final @Nullable Path given) {
        final Path folder = given == null ? Path.of(System.getProperty("balsa.home", ""), "data", "ranges") : given;
        settings = new LocalSettings(folder.toAbsolutePath().normalize());
    }

    /** Returns the ids of the hosts, of which there must be some. */
    List<Integer> ids() {
        if (settings.size() == 0) {
            throw new ClusterException("no store here: dir=" + settings.folder()
                    + "; start one with: ranges start, or name a running one with --dir or --at");
        }
        return IntStream.rangeClosed(1, settings.size()).boxed().toList();
    }

    DetachedProcess process(final int id) {
        if (id < 1 || id > settings.size()) {
            throw new IllegalArgumentException("no such host: id=" + id + "; use one of " + ids());
        }
        return new DetachedProcess(id, settings.folderOf(id));
    }

    /** Gives this process the certificates of the cluster, and returns the client addresses. */
    String prepareClient() {
        ClusterTls.useFor(settings.folder());
        return ids().stream()
                .map(id -> settings.configOf(id).self().clientAddress())
                .collect(Collectors.joining(","));
    }

    /** Starts hosts, and waits until their ports are open. */
    void start(final List<Integer> ids, final Consumer<String> out) {
        final List<DetachedProcess> processes = ids.stream().map(this::process).toList();
        for (int i = 0; i < ids.size(); i++) {
            final int id = ids.get(i);
            processes.get(i).start(System.getProperty("java.class.path"), classPath -> arguments(id, classPath));
        }
        for (int i = 0; i < ids.size(); i++) {
            out.accept(awaitReady(settings.configOf(ids.get(i)), processes.get(i)));
        }
    }

    private List<String> arguments(final int id, final String classPath) {
        final List<String> arguments = new ArrayList<>(List.of(
                "-XX:+UseSerialGC",
                "-Xmx1g",
                "-XX:MaxDirectMemorySize=4g",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                classPath));
        final Long parent = Long.getLong(ServerProcess.PARENT_PROPERTY);
        if (parent != null) {
            arguments.add("-D" + ServerProcess.PARENT_PROPERTY + "=" + parent);
        }
        arguments.addAll(List.of(
                RangesCommand.class.getName(),
                "serve",
                "--config",
                settings.fileOf(id).toString()));
        return arguments;
    }

    private static String awaitReady(final NodeConfig host, final DetachedProcess process) {
        final String ready = ServerProcess.servesLine(host.self());
        final long startNs = System.nanoTime();
        while (process.logTail(Integer.MAX_VALUE).stream().noneMatch(line -> line.startsWith(ready))) {
            if (!process.isRunning() || System.nanoTime() - startNs > PATIENCE.toNanos()) {
                throw new ClusterException("a host has not started: id=" + host.nodeId() + ", log=" + process.logFile()
                        + ", last line=" + String.join("", process.logTail(1)));
            }
            Polling.pause();
        }
        return "host " + host.nodeId() + ": clients=" + host.self().clientAddress() + ", monitoring.port="
                + host.get(NodeSetting.MONITORING_PORT) + ", pid=" + process.pid() + ", log=" + process.logFile();
    }

    void stop(final List<Integer> ids, final Consumer<String> out) {
        ids.stream().map(this::process).toList().forEach(DetachedProcess::terminate);
        for (final int id : ids) {
            final boolean isKilled =
                    !process(id).awaitEnd(PATIENCE) && process(id).kill();
            out.accept("host " + id + (isKilled ? " did not stop, and was killed" : " is stopped"));
        }
    }
}
