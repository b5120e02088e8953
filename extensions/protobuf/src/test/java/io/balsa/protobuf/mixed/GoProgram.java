package io.balsa.protobuf.mixed;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.balsa.testing.Spin;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;

/** A process of the program in {@code src/test/go}. It has no clock, and acts only on the lines that it reads. */
final class GoProgram implements AutoCloseable {
    private static final String GOPATH = "/usr/share/gocode";

    private final Process process;

    GoProgram(final Path executable) {
        try {
            process = new ProcessBuilder(executable.toString(), "nodes")
                    .redirectErrorStream(true)
                    .start();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the executable. Skips the test if Go or the source of etcd 3.4 is missing. */
    static Path build() throws IOException, InterruptedException {
        // Later versions have other import paths, and lack this folder.
        assumeTrue(Files.exists(Path.of(GOPATH, "src/go.etcd.io/etcd/version")), "install golang-etcd-server-dev 3.4");
        final Path executable = Path.of("target/etcd-raft").toAbsolutePath();
        final ProcessBuilder command = new ProcessBuilder("go", "build", "-o", executable.toString(), "./src/test/go");
        command.environment().putAll(Map.of("GOPATH", GOPATH, "GO111MODULE", "off", "GOCACHE", executable + "-cache"));
        final Process compiler;
        try {
            compiler = command.redirectErrorStream(true).start();
        } catch (final IOException e) {
            return abort("install golang-go: " + e.getMessage());
        }
        final String output = new String(compiler.getInputStream().readAllBytes(), UTF_8);
        assertThat(compiler.waitFor()).as(output).isZero();
        return executable;
    }

    void writeLine(final String line) {
        try {
            process.outputWriter(UTF_8).write(line + "\n");
        } catch (final IOException e) {
            throw failure(e.toString());
        }
    }

    String readLine() {
        try {
            process.outputWriter(UTF_8).flush();
            return Objects.requireNonNullElse(process.inputReader(UTF_8).readLine(), "end of output");
        } catch (final IOException e) {
            throw failure(e.toString());
        }
    }

    /** Ends the process, and returns an error with the rest of its output, such as the stack of a panic. */
    AssertionError failure(final String firstLine) {
        final StringBuilder text = new StringBuilder("the Go program has failed: " + firstLine);
        try {
            process.getOutputStream().close();
        } catch (final IOException e) {
            text.append('\n').append(e);
        }
        process.inputReader(UTF_8).lines().forEach(line -> text.append('\n').append(line));
        return new AssertionError(text.toString());
    }

    @Override
    public void close() {
        Spin.join(process.destroyForcibly().onExit());
    }
}
