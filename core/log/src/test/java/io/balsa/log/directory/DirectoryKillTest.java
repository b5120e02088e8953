package io.balsa.log.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.consensus.membership.Membership;
import io.balsa.disk.FileDisk;
import io.balsa.log.format.LogConfig;
import io.balsa.log.segment.LogFixture;
import io.balsa.log.segment.SegmentedLog;
import io.balsa.log.state.ReplicaFiles;
import io.balsa.snapshot.SnapshotConfig;
import io.balsa.snapshot.SnapshotCopy;
import io.balsa.snapshot.SnapshotFile;
import io.balsa.snapshot.SnapshotStore;
import io.balsa.snapshot.SnapshotWriter;
import io.balsa.testing.ChildJvm;
import io.balsa.testing.Slow;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs a process that appends, votes and takes snapshots on the real file system, and kills it again and again. Everything that it reported
 * as durable must still exist. With {@code -Dbalsa.long=true}, it runs a hundred times as often.
 */
@Slow
class DirectoryKillTest {
    private static final int ROUNDS = Boolean.getBoolean("balsa.long") ? 300 : 3;
    private static final LogConfig CONFIG = new LogConfig(256 * 1024, 16 * 1024, 4);
    private static final int STATE_LENGTH = 20_000;

    @TempDir
    Path folder;

    /** What is durable: the last log entry, the term and the last entry of the newest snapshot. */
    private record Promise(long lastIndex, long term, long snapshotIndex) {
        static Promise of(final String line) {
            final String[] numbers = line.split(" ", -1);
            return new Promise(Long.parseLong(numbers[0]), Long.parseLong(numbers[1]), Long.parseLong(numbers[2]));
        }

        @Override
        public String toString() {
            return lastIndex + " " + term + " " + snapshotIndex;
        }
    }

    @Test
    @Timeout(value = 1, unit = TimeUnit.HOURS) // the long run
    void shouldHaveAllAcknowledgedDataWhenItsProcessIsKilled() throws Exception {
        final Random random = new Random(1);
        for (int round = 1; round <= ROUNDS; round++) {
            final Promise promised = workUntilKilled(round, 50 + random.nextInt(400));

            try (DataDirectory directory = open(folder);
                    SegmentedLog log = directory.openLog()) {
                final ReplicaFiles hardState = directory.state();
                assertThat(log.lastIndex()).as("round %d", round).isGreaterThanOrEqualTo(promised.lastIndex());
                assertThat(LogFixture.read(log)).hasSize((int) (log.lastIndex() - log.baseIndex()));
                final LogInspection inspection = LogInspector.inspect(new FileDisk(), folder);
                assertThat(inspection.isSound())
                        .as("round %d: %s", round, inspection)
                        .isTrue();
                assertThat(hardState.term()).as("round %d", round).isBetween(promised.term(), promised.term() + 1);
                assertThat(hardState.votedFor()).isEqualTo(voteIn(hardState.term()));
                final SnapshotFile newest = snapshots(directory).latest();
                final long snapshotIndex = newest == null ? 0 : newest.head().index();
                assertThat(snapshotIndex)
                        .as("round %d", round)
                        .isGreaterThanOrEqualTo(Math.max(promised.snapshotIndex(), log.baseIndex()));
                if (newest != null) {
                    SnapshotCopy.verify(new FileDisk(), newest.path(), bytes -> {});
                }
            }
        }
    }

    /** Starts the process, kills it after a number of acknowledgements, and returns the last one. */
    private Promise workUntilKilled(final int seed, final int acknowledgements)
            throws IOException, InterruptedException {
        final List<String> command =
                ChildJvm.command(List.of(), DirectoryKillTest.class, folder.toString(), Integer.toString(seed));
        final Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        Promise last = new Promise(0, 0, 0);
        try (BufferedReader lines =
                new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
            int count = 0;
            String line = lines.readLine();
            while (line != null) {
                last = Promise.of(line);
                count++;
                if (count == acknowledgements) {
                    // Kill it through its handle: {@code Process} would close the stream, which may still contain
                    // acknowledgements.
                    process.toHandle().destroyForcibly();
                }
                line = lines.readLine();
            }
            assertThat(count).as("acknowledgements before the process ended").isGreaterThanOrEqualTo(acknowledgements);
        } finally {
            process.destroyForcibly().waitFor();
        }
        return last;
    }

    private static DataDirectory open(final Path folder) {
        return DataDirectory.open(new FileDisk(), folder, 7, 1, 1, CONFIG);
    }

    private static SnapshotStore snapshots(final DataDirectory directory) {
        return SnapshotStore.open(
                new FileDisk(),
                directory.path(),
                directory.identity(),
                new SnapshotConfig(4096, 2, 1 << 20),
                SnapshotStore.NO_LOG);
    }

    private static int voteIn(final long term) {
        return term == 0 ? 0 : 1 + (int) (term % 3);
    }

    /** Appends, cuts, votes, takes snapshots and syncs forever, and prints each time what is durable. */
    public static void main(final String[] arguments) throws IOException {
        final Random random = new Random(Integer.parseInt(arguments[1]));
        final PrintStream output = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        try (DataDirectory directory = open(Path.of(arguments[0]));
                SegmentedLog log = directory.openLog()) {
            final ReplicaFiles hardState = directory.state();
            final SnapshotStore snapshots = snapshots(directory);
            final SnapshotFile found = snapshots.latest();
            long snapshotIndex = found == null ? 0 : found.head().index();
            long term = log.lastTerm() + 1;
            while (!output.checkError()) {
                final int count = 1 + random.nextInt(30);
                for (int i = 0; i < count; i++) {
                    LogFixture.append(log, term, random.nextInt(1200));
                }
                log.force();
                output.println(new Promise(log.lastIndex(), hardState.term(), snapshotIndex));
                log.prepare();
                if (random.nextInt(20) == 0) {
                    // Entries that were not acknowledged may be removed, as by a leader of a later term.
                    term++;
                    LogFixture.append(log, 10, term, 300);
                    log.flush();
                    log.truncateSuffix(log.lastIndex() - 9);
                }
                if (random.nextInt(10) == 0) {
                    hardState.store(hardState.term() + 1, voteIn(hardState.term() + 1));
                    hardState.force();
                }
                if (random.nextInt(50) == 0) {
                    snapshotIndex = takeSnapshot(snapshots, log.lastIndex(), log.lastTerm());
                    log.compactPrefix(Math.max(1, snapshotIndex - random.nextInt(2000)));
                }
            }
        }
    }

    private static long takeSnapshot(final SnapshotStore snapshots, final long index, final long term)
            throws IOException {
        try (SnapshotWriter writer =
                SnapshotWriter.create(snapshots, snapshots.nextHead(index, term, Membership.ofVoters(1)))) {
            writer.write(LogFixture.payload(index, term, STATE_LENGTH), 0, STATE_LENGTH);
            return writer.publish().head().index();
        }
    }
}
