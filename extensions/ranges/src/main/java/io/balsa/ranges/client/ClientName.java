package io.balsa.ranges.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.ranges.protocol.Key;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;

/** Tells an operator which process has a snapshot: {@code PID@MACHINE}. */
final class ClientName {
    private static final int MAX_BYTES = 64;

    static final Key OF_PROCESS = find();

    private ClientName() {}

    private static Key find() {
        final byte[] name = (ProcessHandle.current().pid() + "@" + machine()).getBytes(UTF_8);
        return Key.of(Arrays.copyOf(name, Math.min(name.length, MAX_BYTES)));
    }

    /** The JDK's own method asks a name server, which could block the client's thread. */
    private static String machine() {
        try {
            return Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
        } catch (final IOException notLinux) {
            return Objects.requireNonNullElse(
                    System.getenv("HOSTNAME"), Objects.requireNonNullElse(System.getenv("COMPUTERNAME"), "unknown"));
        }
    }
}
