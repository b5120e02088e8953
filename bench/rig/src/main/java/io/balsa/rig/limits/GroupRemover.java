package io.balsa.rig.limits;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;

/** A shell that kills the processes in a control group and removes it, as soon as its input ends. That also happens if this JVM is killed. */
final class GroupRemover implements AutoCloseable {
    private static final String SCRIPT = """
            trap '' HUP INT TERM PIPE
            echo
            read -r never
            tries=0
            while [ -d "$1" ] && ! rmdir "$1" 2>/dev/null; do
              kill -KILL $(cat "$1/cgroup.procs") 2>/dev/null
              [ $((tries += 1)) -lt 600 ] || { rmdir "$1"; exit; }
              sleep 0.1
            done
            """;

    private final Path group;
    private final Process shell;

    /** @param group a name that only the caller uses; it creates the group afterwards, so that no kill can leave it behind */
    GroupRemover(final Path group) throws IOException {
        this.group = group;
        // In a session of its own, the shell survives a signal to the whole process group.
        shell = new ProcessBuilder("setsid", "/bin/sh", "-c", SCRIPT, "remover", group.toString())
                .redirectErrorStream(true)
                .start();
        if (shell.getInputStream().read() != '\n') {
            throw new IOException("the shell that removes a control group does not start: group=" + group);
        }
    }

    @Override
    public void close() throws IOException {
        shell.getOutputStream().close();
        final String output = new String(shell.getInputStream().readAllBytes(), UTF_8).strip();
        if (shell.onExit().join().exitValue() != 0) {
            throw new IOException("a control group stays: group=" + group + ", output=" + output + "; use rmdir");
        }
    }
}
