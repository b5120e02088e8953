package io.balsa.rig.network;

import io.balsa.rig.Child;
import io.balsa.rig.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Machines with a network namespace each. The namespace of this process routes between them, and its firewall disturbs their packets.
 *
 * <p>This process must be root, in an empty network namespace of its own. It needs iproute2, nftables and Perl.
 */
public final class RoutedNetwork implements Network {
    /**
     * The delay line: a TUN device that returns its packets to the router. It collects them for one period, and holds them for another.
     * Not every kernel has netem.
     */
    private static final String DELAY_LINE = """
            sysopen(my $tun, '/dev/net/tun', 04002) or die "/dev/net/tun: $!";
            ioctl($tun, 0x400454CA, my $request = pack('Z16 S x22', 'slow', 0x1001)) or die "TUNSETIFF: $!";
            syswrite(STDOUT, "ready\\n");
            for (my (@held, $packet); ; select(undef, undef, undef, $ARGV[0] / 1000)) {
                syswrite($tun, $_) for splice(@held);
                push(@held, $packet) while sysread($tun, $packet, 65536);
            }
            """;

    private static final Pattern COUNTED = Pattern.compile("counter packets [1-9]");
    private static final Duration START_TIME = Duration.ofMinutes(1);

    private final Path folder;
    private final List<Child> machines = new ArrayList<>();
    private final List<Child> delayLine = new ArrayList<>();

    /** @param folder for the output of the tools */
    public RoutedNetwork(final int machineCount, final Path folder) throws IOException {
        this.folder = folder;
        if (Files.readAllLines(Path.of("/proc/self/net/route")).size() > 1) {
            throw new IOException(
                    "this process has no empty network namespace of its own; start it with unshare --net");
        }
        Files.writeString(Path.of("/proc/sys/net/ipv4/ip_forward"), "1");
        // A delayed packet comes in through another device than its sender's.
        for (final String devices : List.of("all", "default")) {
            Files.writeString(Path.of("/proc/sys/net/ipv4/conf", devices, "rp_filter"), "0");
        }
        ip(List.of(), "link set lo up", "rule add fwmark 1 lookup 7");
        Shell.run("nft", "add table ip rig; add chain ip rig links { type filter hook prerouting priority -150; }");
        for (int machine = 1; machine <= machineCount; machine++) {
            add(machine);
        }
    }

    private void add(final int machine) throws IOException {
        final Child holder = start("unshare", "--net", "sh", "-c", "echo ready; exec cat");
        machines.add(holder);
        final String router = "10.0." + machine + ".1";
        ip(
                List.of(),
                "link add port" + machine + " type veth peer name wire netns "
                        + holder.handle().pid(),
                "address add " + router + "/24 dev port" + machine,
                "link set port" + machine + " up");
        ip(
                on(machine, List.of()),
                "link set lo up",
                "address add " + address(machine) + "/24 dev wire",
                "link set wire up",
                "route add default via " + router);
    }

    private Child start(final String... command) throws IOException {
        final Child child = Child.listenTo(List.of(command), folder.resolve("network.log"), line -> false);
        child.awaitLine("ready", START_TIME);
        return child;
    }

    private void ip(final List<String> prefix, final String... lines) throws IOException {
        final Path script = Files.write(folder.resolve("network.txt"), List.of(lines));
        Shell.run(Stream.concat(prefix.stream(), Stream.of("ip", "-batch", script))
                .toArray());
    }

    @Override
    public String address(final int machine) {
        return "10.0." + machine + ".2";
    }

    @Override
    public List<String> on(final int machine, final List<String> command) {
        final long pid = machines.get(machine - 1).handle().pid();
        return Stream.concat(Stream.of("nsenter", "--net", "--target", Long.toString(pid)), command.stream())
                .toList();
    }

    @Override
    public int portBetween(final int from, final int to, final int port) {
        return port;
    }

    @Override
    public void cut(final List<Integer> senders, final List<Integer> receivers) throws IOException {
        addRule(senders, receivers, "counter drop");
    }

    /** Resets the connections from some machines to others, and refuses new ones. The receivers then seem to have no such process. */
    public void reject(final List<Integer> senders, final List<Integer> receivers) throws IOException {
        addRule(senders, receivers, "ip protocol tcp counter reject with tcp reset");
    }

    /** All links that are delayed at the same time get the first delay. The packets that are on their way at its end are lost. */
    @Override
    public void delay(final List<Integer> senders, final List<Integer> receivers, final long ms) throws IOException {
        if (delayLine.isEmpty()) {
            delayLine.add(start("perl", "-e", DELAY_LINE, Long.toString(ms)));
            ip(List.of(), "link set slow txqueuelen 10000 up", "route add default dev slow table 7");
            Shell.run("nft", "insert rule ip rig links iifname slow counter accept");
        }
        addRule(senders, receivers, "meta mark set 1");
    }

    private void addRule(final List<Integer> senders, final List<Integer> receivers, final String action)
            throws IOException {
        if (!senders.isEmpty() && !receivers.isEmpty()) {
            Shell.run(
                    "nft",
                    "add rule ip rig links ip saddr " + setOf(senders) + " ip daddr " + setOf(receivers) + " "
                            + action);
        }
    }

    private String setOf(final List<Integer> some) {
        return some.stream().map(this::address).collect(Collectors.joining(", ", "{ ", " }"));
    }

    @Override
    public boolean heal() throws IOException {
        final String rules = Shell.run("nft", "list chain ip rig links");
        Shell.run("nft", "flush chain ip rig links");
        delayLine.forEach(Child::close);
        delayLine.clear();
        return COUNTED.matcher(rules).find();
    }

    @Override
    public void close() {
        delayLine.forEach(Child::close);
        machines.forEach(Child::close);
    }
}
