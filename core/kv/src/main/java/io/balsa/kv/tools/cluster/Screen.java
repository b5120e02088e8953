package io.balsa.kv.tools.cluster;

import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Shows text and replaces it with newer text, until the user quits. Threading: one owner. */
interface Screen extends AutoCloseable {
    /** Returns the current width in characters. */
    int width();

    /** Shows the newest text. */
    void show(List<String> lines);

    /** Waits until the user quits, or until the given time has passed. Returns whether the user has quit. */
    boolean awaitEnd(Duration time) throws InterruptedException;

    @Override
    void close();

    /**
     * Returns a screen for a file or a pipe. It prints each text after the previous text. A closed pipe means that the user has quit.
     */
    static Screen plain(final PrintStream out) {
        return new Screen() {
            @Override
            public int width() {
                return Integer.MAX_VALUE;
            }

            @Override
            public void show(final List<String> lines) {
                lines.forEach(out::println);
                out.println();
            }

            @Override
            public boolean awaitEnd(final Duration time) throws InterruptedException {
                TimeUnit.MILLISECONDS.sleep(time.toMillis());
                return out.checkError();
            }

            @Override
            public void close() {
                out.flush();
            }
        };
    }
}
