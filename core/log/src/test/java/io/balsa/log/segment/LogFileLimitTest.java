package io.balsa.log.segment;

import static io.balsa.log.segment.LogFixture.CONFIG;
import static io.balsa.log.segment.LogFixture.append;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.disk.FileDisk;
import io.balsa.log.directory.DataDirectory;
import io.balsa.testing.ChildJvm;
import io.balsa.testing.Slow;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A process that cannot open more files continues with the files that are already open. */
@Slow
class LogFileLimitTest {
    private static final int PAYLOAD_BYTES = 1000;

    @TempDir
    private Path folder;

    @Test
    void shouldRejectEntriesAndCutTheLogWhileNoFileCanBeOpenedAndContinueAfterwards() throws Exception {
        final List<String> command = new ArrayList<>(List.of("sh", "-c", "ulimit -n 200; exec \"$@\"", "sh"));
        command.addAll(ChildJvm.command(List.of(), LogFileLimitTest.class, folder.toString()));

        final Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        final String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(process.waitFor()).isZero();
        assertThat(said).contains("Too many open files").endsWith("went on");
    }

    /** Appends to a log, lets it run out of file descriptors, and appends again afterwards. */
    public static void main(final String[] arguments) throws IOException {
        final Path root = Path.of(arguments[0]).resolve("node");
        try (DataDirectory directory = DataDirectory.open(new FileDisk(), root, 7, 1, 1, CONFIG);
                SegmentedLog log = directory.openLog()) {
            appendUntil(log, 100);
            // Java opens a file to load a class, so load all needed classes first.
            cutLastSegment(log);
            appendUntil(log, 100);
            finishSpare(log);
            final List<FileChannel> opened = openAll(root.resolve("node.id"));
            while (log.canTake(2 * PAYLOAD_BYTES)) {
                append(log, 1, PAYLOAD_BYTES);
                log.force();
                log.prepare();
            }
            System.out.print(log.whyNoRoom());
            cutLastSegment(log);
            CloseHelper.closeAll(opened);
            appendUntil(log, 200);
        }
        System.out.print(", went on");
    }

    /** An unfinished file would give its descriptor back later. */
    private static void finishSpare(final SegmentedLog log) {
        boolean more = true;
        while (more) {
            more = log.prepare();
        }
    }

    private static void cutLastSegment(final SegmentedLog log) {
        log.truncateSuffix(log.segments().last().firstIndex() - 1);
    }

    private static void appendUntil(final SegmentedLog log, final long lastIndex) {
        while (log.lastIndex() < lastIndex) {
            if (log.canTake(2 * PAYLOAD_BYTES)) {
                append(log, 1, PAYLOAD_BYTES);
            }
            log.force();
            log.prepare();
        }
    }

    private static List<FileChannel> openAll(final Path file) {
        final List<FileChannel> opened = new ArrayList<>();
        try {
            while (opened.size() < 1000) {
                opened.add(FileChannel.open(file, StandardOpenOption.READ));
            }
        } catch (final IOException e) {
            // No file descriptor is left.
            return opened;
        }
        return opened;
    }
}
