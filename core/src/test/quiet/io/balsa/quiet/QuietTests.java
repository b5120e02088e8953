package io.balsa.quiet;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.opentest4j.TestAbortedException;

/**
 * Writes what tests and their nodes print to {@code target/test-output/CLASS.log}, and shows the output of a test only if the test fails.
 *
 * <p>The parent POM adds this extension to all modules. The files have no buffer, so they are complete even if the JVM crashes.
 */
public final class QuietTests implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback {
    private static final Path FOLDER = Path.of("target", "test-output").toAbsolutePath();
    private static final int MOST_SHOWN_BYTES = 32 << 10;
    private static final PrintStream CONSOLE = System.out;
    private static final SwitchedStream OUTPUT = new SwitchedStream();

    private long testOffset;

    @Override
    public void beforeAll(final ExtensionContext context) throws IOException {
        if (context.getEnclosingTestClasses().isEmpty()) {
            Files.createDirectories(FOLDER);
            OUTPUT.switchTo(new FileOutputStream(fileOf(context)));
            System.setOut(OUTPUT);
            System.setErr(OUTPUT);
        }
    }

    @Override
    public void beforeEach(final ExtensionContext context) {
        testOffset = fileOf(context).length();
        OUTPUT.println("--- " + context.getDisplayName());
    }

    @Override
    public void afterEach(final ExtensionContext context) throws IOException {
        showIfFailed(context, testOffset);
    }

    @Override
    public void afterAll(final ExtensionContext context) throws IOException {
        showIfFailed(context, 0);
    }

    private static void showIfFailed(final ExtensionContext context, final long offset) throws IOException {
        final Throwable failure = context.getExecutionException().orElse(null);
        if (failure == null || failure instanceof TestAbortedException) {
            return;
        }
        try (RandomAccessFile file = new RandomAccessFile(fileOf(context), "r")) {
            final long length = file.length();
            final byte[] shown = new byte[(int) Math.min(length - offset, MOST_SHOWN_BYTES)];
            file.seek(length - shown.length);
            file.readFully(shown);
            CONSOLE.println("last output of a failed test: file=" + fileOf(context) + "\n" + new String(shown, UTF_8));
        }
        failure.printStackTrace(CONSOLE);
    }

    /** Nested classes use the file of the outermost class. */
    private static File fileOf(final ExtensionContext context) {
        final Class<?> outermost =
                context.getEnclosingTestClasses().stream().findFirst().orElse(context.getRequiredTestClass());
        return FOLDER.resolve(outermost.getName() + ".log").toFile();
    }

    /** One stream serves all classes, because a logger keeps the {@code System.err} that it saw first. */
    private static final class SwitchedStream extends PrintStream {
        SwitchedStream() {
            super(OutputStream.nullOutputStream(), true, UTF_8);
        }

        synchronized void switchTo(final OutputStream file) throws IOException {
            out.close();
            out = file;
        }

        @Override
        public void close() {
            // A program under test may close its output, but later tests still need the stream.
        }
    }
}
