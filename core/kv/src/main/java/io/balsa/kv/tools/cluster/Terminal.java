package io.balsa.kv.tools.cluster;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Shows changing text on the whole screen of a terminal, until the user presses q.
 *
 * <p>The text appears on the terminal's alternate screen, so that the terminal shows its previous contents again when the display ends. The
 * program {@code stty} makes the terminal pass on each keystroke at once, without waiting for Enter. If {@code stty} does not work, only
 * Ctrl-C ends the display.
 *
 * <p>Threading: one owner.
 */
final class Terminal implements Screen {
    private static final String ESCAPE = "\u001b[";
    private static final String BEGIN = ESCAPE + "?1049h" + ESCAPE + "?25l";
    private static final String END = ESCAPE + "?25h" + ESCAPE + "?1049l";
    private static final String HOME = ESCAPE + "H";
    private static final String CLEAR_LINE = ESCAPE + "K";
    private static final String CLEAR_REST = ESCAPE + "J";
    private static final int DEFAULT_WIDTH = 80;
    private static final int DEFAULT_HEIGHT = 24;

    private final PrintStream out;
    private final String modes;
    private final CountDownLatch quit = new CountDownLatch(1);
    private int width = DEFAULT_WIDTH;
    private int height = DEFAULT_HEIGHT;
    private boolean restored;

    /** Takes over the terminal. */
    Terminal(final PrintStream out) {
        this.out = out;
        modes = stty("-g");
        // Restore the terminal also after Ctrl-C, or when the process is asked to stop.
        Runtime.getRuntime().addShutdownHook(new Thread(this::close, "terminal-restore"));
        stty("-icanon -echo min 1");
        out.print(BEGIN);
        final Thread keys = new Thread(this::readKeys, "terminal-keys");
        keys.setDaemon(true);
        keys.start();
    }

    @Override
    public int width() {
        final String[] size = stty("size").split(" ", -1);
        if (size.length == 2 && !size[1].equals("0")) {
            height = Integer.parseInt(size[0]);
            width = Integer.parseInt(size[1]);
        }
        return width;
    }

    /** Replaces the text on the screen. Lines that do not fit are cut off. */
    @Override
    public synchronized void show(final List<String> lines) {
        if (restored) {
            return;
        }
        final StringBuilder text = new StringBuilder(HOME);
        for (final String line : lines.subList(0, Math.min(lines.size(), height - 1))) {
            text.append(line, 0, Math.min(line.length(), width)).append(CLEAR_LINE + "\n");
        }
        out.print(text.append(CLEAR_REST));
        out.flush();
    }

    @Override
    public boolean awaitEnd(final Duration time) throws InterruptedException {
        return quit.await(time.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Restores the terminal. Further calls have no effect. */
    @Override
    public synchronized void close() {
        if (!restored) {
            restored = true;
            out.print(END);
            out.flush();
            stty(modes);
        }
    }

    private void readKeys() {
        try {
            int key = System.in.read();
            while (key >= 0 && key != 'q' && key != 'Q') {
                key = System.in.read();
            }
            if (key >= 0) {
                quit.countDown();
            }
        } catch (final IOException e) {
            // Standard input cannot be read, so pressing q has no effect. Ctrl-C still works.
        }
    }

    /** Calls {@code stty} for the terminal of this process. Returns the output of {@code stty}; empty if the call fails. */
    private static String stty(final String arguments) {
        try {
            final Process process = new ProcessBuilder("/bin/sh", "-c", "stty " + arguments + " </dev/tty")
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            return new String(process.getInputStream().readAllBytes(), US_ASCII).strip();
        } catch (final IOException e) {
            return "";
        }
    }
}
