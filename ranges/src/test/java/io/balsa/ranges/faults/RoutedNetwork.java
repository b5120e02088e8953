package io.balsa.ranges.faults;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Machines with a network namespace each. The namespace of this process routes between them, and can drop the packets of any direction
 * without a notice. This process always reaches all machines.
 */
final class RoutedNetwork implements AutoCloseable {
    private final Path folder;
    private final List<Path> namespaces = new ArrayList<>();
    private final List<String> rules = new ArrayList<>();

    RoutedNetwork(final Path folder) {
        this.folder = folder;
    }

    static String addressOf(final int machine) {
        return "10.0." + machine + ".2";
    }

    /** Adds the machines from 1 to a number. */
    void start(final int machines) throws IOException {
        if (Files.readAllLines(Path.of("/proc/self/net/route")).size() > 1) {
            throw new IOException("this process has no empty network namespace of its own; start it with its script");
        }
        Files.writeString(Path.of("/proc/sys/net/ipv4/ip_forward"), "1");
        configure(List.of("link set lo up"));
        for (int machine = 1; machine <= machines; machine++) {
            final Path namespace = Files.createFile(folder.resolve("network-" + machine));
            Shell.run("unshare", "--net=" + namespace, "true");
            namespaces.add(namespace);
            final String router = "10.0." + machine + ".1";
            Shell.run(
                    "ip", "link", "add", "port" + machine, "type", "veth", "peer", "name", "wire", "netns", namespace);
            configure(List.of("address add " + router + "/24 dev port" + machine, "link set port" + machine + " up"));
            Shell.run(
                    "nsenter",
                    "--net=" + namespace,
                    "ip",
                    "-batch",
                    script(List.of(
                            "link set lo up",
                            "address add " + addressOf(machine) + "/24 dev wire",
                            "link set wire up",
                            "route add default via " + router)));
        }
    }

    /** Returns a command that runs the rest of its arguments on a machine. */
    List<String> on(final int machine) {
        return List.of("nsenter", "--net=" + namespaces.get(machine - 1));
    }

    /** Drops the packets from some machines to others. */
    void cut(final List<Integer> senders, final List<Integer> receivers) throws IOException {
        final List<String> added = senders.stream()
                .flatMap(from ->
                        receivers.stream().map(to -> "from " + addressOf(from) + " to " + addressOf(to) + " blackhole"))
                .toList();
        configure(added.stream().map(rule -> "rule add " + rule).toList());
        rules.addAll(added);
    }

    /** Returns whether an attempt to connect gets no answer for half a second. */
    boolean isSilent(final int from, final int to, final int port) throws IOException {
        final List<String> command = new ArrayList<>(on(from));
        Collections.addAll(command, "timeout", "0.5", "bash", "-c", "</dev/tcp/" + addressOf(to) + "/" + port);
        final int timedOut = 124;
        return new ProcessBuilder(command).start().onExit().join().exitValue() == timedOut;
    }

    void heal() throws IOException {
        configure(rules.stream().map(rule -> "rule delete " + rule).toList());
        rules.clear();
    }

    private void configure(final List<String> lines) throws IOException {
        Shell.run("ip", "-batch", script(lines));
    }

    private Path script(final List<String> lines) throws IOException {
        return Files.write(folder.resolve("network.txt"), lines);
    }

    @Override
    public void close() {
        namespaces.forEach(namespace -> Shell.run("umount", namespace));
    }
}
