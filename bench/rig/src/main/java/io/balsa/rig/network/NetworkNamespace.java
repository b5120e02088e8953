package io.balsa.rig.network;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** Runs a system that listens on all interfaces in a Linux network namespace of its own, which has only loopback. It needs no root. */
public final class NetworkNamespace {
    private static final List<String> ENTER = List.of(
            "unshare",
            "--map-root-user",
            "--net",
            "/bin/sh",
            "-c",
            "PATH=$PATH:/usr/sbin:/sbin ip link set lo up && exec \"$@\"",
            "sh");

    private NetworkNamespace() {}

    /** Returns a command line that runs the command in a new namespace. The caller gets the process id of that command. */
    public static List<String> of(final List<String> command) {
        return Stream.concat(ENTER.stream(), command.stream()).toList();
    }

    /**
     * Checks that this user can create a namespace.
     *
     * @throws IllegalStateException if not; the message says what to do
     */
    public static void checkAvailable() {
        String cause;
        try {
            final Process probe = new ProcessBuilder(of(List.of("true")))
                    .redirectErrorStream(true)
                    .start();
            cause = new String(probe.getInputStream().readAllBytes(), UTF_8).strip();
            if (probe.onExit().join().exitValue() == 0) {
                return;
            }
        } catch (final IOException e) {
            cause = e.getMessage();
        }
        throw new IllegalStateException(
                "the system listens on all interfaces, and no network namespace can be created for it: cause=" + cause
                        + "; use Linux, install util-linux and iproute2, and allow user namespaces");
    }

    /**
     * Checks that no other machine can reach this process.
     *
     * @throws IllegalStateException if an interface other than loopback is up
     */
    public static void checkIsolated() throws SocketException {
        for (final NetworkInterface link : Collections.list(NetworkInterface.getNetworkInterfaces())) {
            if (link.isUp() && !link.isLoopback()) {
                throw new IllegalStateException("the system would listen on a network: interface=" + link.getName()
                        + "; start it with the command 'bench peers', which creates a network namespace");
            }
        }
    }
}
