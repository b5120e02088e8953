package io.balsa.rig.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.rig.Background;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * One end of the connection between a {@link RemoteMachine} and its {@link HostAgent}. Messages are lines. Both ends also send a heartbeat
 * each second, because TCP needs many minutes to notice that a cable was pulled.
 *
 * <p>Threading: any.
 */
final class AgentLink {
    static final int SILENCE_SECONDS = 10;
    /** Further time for the first heartbeat, which must wait for the login and the start of a JVM. */
    private static final int START_SECONDS = 30;

    private final PrintStream out;
    private final BlockingQueue<Optional<String>> received = new LinkedBlockingQueue<>();
    private final CompletableFuture<String> end = new CompletableFuture<>();
    /** Counted, and not read from a clock, so that a pause of this process does not look like silence of the other end. */
    private final AtomicInteger silentSeconds = new AtomicInteger(-START_SECONDS);

    /** @param onEnd called once when the connection has ended; it must release threads that are blocked in the streams */
    AgentLink(final InputStream input, final OutputStream output, final Runnable onEnd) {
        out = new PrintStream(output, true, UTF_8);
        Background.start("link-read", () -> read(input));
        Background.start("link-heartbeat", () -> eachSecond(() -> send("")));
        // Sending can block, so another thread watches for silence.
        Background.start("link-watch", () -> {
            eachSecond(() -> {
                if (silentSeconds.incrementAndGet() > SILENCE_SECONDS) {
                    end.complete("no answer for " + SILENCE_SECONDS + " s");
                }
            });
            received.add(Optional.empty());
            onEnd.run();
        });
    }

    private void eachSecond(final Runnable action) {
        while (!end.isDone()) {
            action.run();
            end.copy().completeOnTimeout("", 1, TimeUnit.SECONDS).join();
        }
    }

    private void read(final InputStream input) {
        String lastOutput = "";
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(input, UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                final Optional<String> message = Ssh.marked(line);
                if (message.isEmpty()) {
                    lastOutput = line.startsWith("\tat ") ? lastOutput : " (" + line.strip() + ")";
                    continue;
                }
                silentSeconds.set(0);
                lastOutput = "";
                if (!message.get().isEmpty()) {
                    received.add(message);
                }
            }
            end.complete("the connection ended" + lastOutput);
        } catch (final IOException e) {
            end.complete(e.toString());
        }
    }

    void send(final String message) {
        out.println(Ssh.MARK + message);
    }

    /** Waits for the next message. An interrupt does not end the wait: the next caller would get the wrong answer. */
    String receive() throws IOException {
        boolean isInterrupted = false;
        try {
            while (true) {
                try {
                    return received.take().orElseThrow(() -> {
                        received.add(Optional.empty());
                        return new IOException(end.join());
                    });
                } catch (final InterruptedException e) {
                    isInterrupted = true;
                }
            }
        } finally {
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Ends the input of the other end. */
    void close() {
        out.close();
    }
}
