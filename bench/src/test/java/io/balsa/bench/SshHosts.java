package io.balsa.bench;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.balsa.testing.Spin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Hosts named {@code h1}, {@code h2} and so on, each with its own sshd, network, process ids, temporary files and monotonic clock. The
 * controller has a network namespace too, so nothing touches the real network. Everything ends with this JVM. Needs root.
 */
final class SshHosts implements AutoCloseable {
    private static final String ISOLATED = "unshare --net --mount --pid --fork --kill-child --mount-proc --time";
    private static final String BOOT = """
        mount -t tmpfs none /run; mkdir -m 755 /run/sshd /run/home; mount --bind . /run/home; cd /run/home
        mount -t tmpfs none /tmp
        printf 'root:*:0:0::/run/home:/bin/sh\\nsshd:*:99:99::/run/sshd:/bin/false\\n' >passwd; mount --bind passwd /etc/passwd
        ip link set lo up
        for part in session auth; do [ ! -e sshd-$part ] || echo "Sshd${part}Path $PWD/sshd-$part"; done >sshd.conf
        $PWD/sshd -f $PWD/sshd.conf -h $PWD/key -oAuthorizedKeysFile=key.pub -oStrictModes=no -oPasswordAuthentication=no
        echo ready; while read line; do :; done
        """;

    private final Path folder;
    /** The processes that hold the namespaces; the controller's is first. */
    private final List<Process> holders = new ArrayList<>();

    SshHosts(final Path folder, final int count) throws IOException {
        this.folder = folder;
        final Optional<Path> sshd = Stream.of((System.getenv("PATH") + ":/usr/sbin").split(":", -1))
                .map(place -> Path.of(place, "sshd"))
                .filter(Files::isExecutable)
                .findFirst();
        assumeTrue(sshd.isPresent(), "needs sshd");
        assumeTrue(
                Spin.join(shell(
                                                "ssh -V; \"$1\" -? 2>&1 | grep -q OpenSSH; " + ISOLATED
                                                        + " sh -c 'ip link add type veth && ip link add type bridge'",
                                                sshd.get().toString())
                                        .onExit())
                                .exitValue()
                        == 0,
                "needs root, a working sshd, ssh, ip and namespaces");
        run("ssh-keygen -q -t ed25519 -N '' -f key; echo \"10.0.0.* $(cat key.pub)\" >known");
        hold(shell("exec unshare --net sh -c 'echo ready; exec cat'"));
        ip(0, "link set lo up", "link add hub type bridge", "addr add 10.0.0.100/24 dev hub", "link set hub up");
        final StringBuilder config = new StringBuilder("Host stranger\nHostName 10.0.0.1\nHostKeyAlias stranger\n");
        for (int host = 1; host <= count; host++) {
            Files.createDirectory(home(host));
            run(
                    "cp key key.pub \"$1\" \"$2\"; for part in \"${1%/*}\"/../lib/openssh/sshd-*;"
                            + " do [ ! -e \"$part\" ] || cp \"$part\" \"$2\"; done",
                    sshd.get().toString(), "h" + host);
            hold(shell(
                    "cd h" + host + "; exec " + ISOLATED + " --monotonic " + host * 1_000 + " bash -ec \"$1\"", BOOT));
            ip(
                    0,
                    "link add h" + host + " type veth peer name eth0 netns "
                            + holders.get(host).pid(),
                    "link set h" + host + " master hub up");
            ip(host, "addr add 10.0.0." + host + "/24 dev eth0", "link set eth0 up");
            config.append("Host h" + host + "\nHostName 10.0.0." + host + "\n");
        }
        Files.writeString(config(), config + """
            Host closed
            HostName 10.0.0.100
            Host *
            IdentityFile "%1$s/key"
            IdentitiesOnly yes
            IdentityAgent none
            UserKnownHostsFile "%1$s/known"
            KexAlgorithms curve25519-sha256
            """.formatted(folder));
    }

    Path config() {
        return folder.resolve("ssh config");
    }

    Path home(final int host) {
        return folder.resolve("h" + host);
    }

    /** Returns the words that run a command in the controller's network. */
    List<String> onController() {
        return List.of(
                "nsenter", "--net", "--target", Long.toString(holders.get(0).pid()));
    }

    /** Returns the running JVMs of a host. */
    List<ProcessHandle> jvms(final int host) {
        return holders.get(host)
                .descendants()
                .filter(process -> process.info().command().orElse("").endsWith("/java"))
                .toList();
    }

    void plug(final int host, final boolean isPlugged) throws IOException {
        ip(0, "link set h" + host + (isPlugged ? " master hub" : " nomaster"));
    }

    private void ip(final int host, final String... commands) throws IOException {
        for (final String command : commands) {
            run("nsenter --net --target " + holders.get(host).pid() + " ip " + command);
        }
    }

    private void hold(final Process holder) throws IOException {
        holders.add(holder);
        assertThat(holder.inputReader(UTF_8).readLine()).isEqualTo("ready");
    }

    private void run(final String script, final String... arguments) throws IOException {
        final Process process = shell(script, arguments);
        final String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(Spin.join(process.onExit()).exitValue())
                .as("%s: %s", script, output)
                .isZero();
    }

    private Process shell(final String script, final String... arguments) throws IOException {
        return new ProcessBuilder(Stream.concat(Stream.of("sh", "-ec", script, "sh"), Stream.of(arguments))
                        .toList())
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
    }

    @Override
    public void close() throws IOException {
        for (final Process holder : holders) {
            holder.getOutputStream().close();
            Spin.join(holder.onExit());
        }
    }
}
