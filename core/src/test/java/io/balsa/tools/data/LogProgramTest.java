package io.balsa.tools.data;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.balsa.codec.EntryType;
import io.balsa.codec.MembershipCodec;
import io.balsa.codec.sbe.entry.CommandEntryEncoder;
import io.balsa.codec.sbe.entry.MessageHeaderEncoder;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.disk.Disk;
import io.balsa.disk.DiskFile;
import io.balsa.disk.FileDisk;
import io.balsa.kv.protocol.KvRequestEncoder;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.kv.tools.data.StoreLog;
import io.balsa.kv.tools.data.StoreService;
import io.balsa.log.directory.DataDirectory;
import io.balsa.log.directory.DirectoryInspector;
import io.balsa.log.directory.LogInspection;
import io.balsa.log.directory.NewestSnapshot;
import io.balsa.log.format.LogConfig;
import io.balsa.log.segment.SegmentedLog;
import io.balsa.log.state.ReplicaFiles;
import io.balsa.snapshot.SnapshotConfig;
import io.balsa.snapshot.SnapshotStore;
import io.balsa.snapshot.SnapshotWriter;
import io.balsa.testing.Slow;
import io.balsa.testing.Thorough;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Runs {@code scripts/log} on a directory with a snapshot of index 4, and entries 1 to 40 of terms 2 and 3. */
class LogProgramTest {
    private static final LogConfig SIZES = new LogConfig(LogConfig.MIN_SEGMENT_BYTES, LogConfig.MIN_BUFFER_BYTES);
    private static final int LAST_INDEX = 40;
    private static final int VALUE_LENGTH = 1_000;

    @TempDir
    Path folder;

    private final Disk disk = new FileDisk();
    private final StringWriter errors = new StringWriter();
    private final StringWriter help = new StringWriter();
    private Runnable afterWrite = () -> {};
    private final ByteArrayOutputStream output = new ByteArrayOutputStream() {
        @Override
        public void flush() {
            afterWrite.run();
        }
    };
    private NanoClock clock = () -> 0;
    private Path data = Path.of("");

    @BeforeEach
    void makeDirectory() throws IOException {
        data = folder.resolve("node-1").resolve("data");
        try (DataDirectory directory = DataDirectory.open(disk, data, 77, 1, 0xabc, SIZES);
                SegmentedLog log = directory.openLog()) {
            final ReplicaFiles hardState = directory.state();
            hardState.store(3, 2);
            hardState.force();
            final SnapshotStore snapshots = SnapshotStore.open(
                    disk, data, directory.identity(), new SnapshotConfig(4096, 2, 1 << 20), SnapshotStore.NO_LOG);
            try (SnapshotWriter writer =
                    SnapshotWriter.create(snapshots, snapshots.nextHead(4, 2, Membership.ofVoters(1, 2, 3)))) {
                writer.write(new UnsafeBuffer(new byte[10_000]), 0, 10_000);
                writer.publish();
            }
            appendEntries(log);
            log.force();
        }
    }

    private static void appendEntries(final SegmentedLog log) {
        final UnsafeBuffer payload = new UnsafeBuffer(new byte[4096]);
        log.append(1, 2, EntryType.NO_OP, payload, 0, 0);
        log.append(2, 2, EntryType.COMMAND, payload, 0, put(payload, "city", "Lisbon".getBytes(UTF_8)));
        log.append(3, 2, EntryType.COMMAND, payload, 0, put(payload, "blob", new byte[] {0, 1, (byte) 0xFE}));
        final MembershipChange change = MembershipChange.builder().addVoter(4).build();
        log.append(4, 2, EntryType.MEMBERSHIP, payload, 0, new MembershipCodec().encode(change, payload, 0));
        final byte[] value = new byte[VALUE_LENGTH];
        Arrays.fill(value, (byte) 'v');
        for (int index = 5; index <= LAST_INDEX; index++) {
            log.append(index, 3, EntryType.COMMAND, payload, 0, put(payload, "k" + index, value));
        }
    }

    private static int put(final UnsafeBuffer payload, final String key, final byte[] value) {
        new CommandEntryEncoder()
                .wrapAndApplyHeader(payload, 0, new MessageHeaderEncoder())
                .sessionId(1)
                .sequence(9)
                .ackedSequence(8);
        final int head = MessageHeaderEncoder.ENCODED_LENGTH + CommandEntryEncoder.BLOCK_LENGTH;
        final byte[] name = key.getBytes(UTF_8);
        return head
                + KvRequestEncoder.encode(
                        payload,
                        head,
                        KvRequestLayout.PUT,
                        0,
                        new UnsafeBuffer(name),
                        0,
                        name.length,
                        new UnsafeBuffer(value),
                        0,
                        value.length);
    }

    @Test
    void shouldReadADirectoryWhenItIsReadOnly() {
        final Disk readOnly = (Disk) Proxy.newProxyInstance(
                Disk.class.getClassLoader(), new Class<?>[] {Disk.class}, (proxy, method, arguments) -> {
                    assertThat(method.getName()).isIn("exists", "isDirectory", "list", "openToRead", "openToKeep");
                    return method.invoke(disk, arguments);
                });
        final EntryDump dump =
                new EntryDump(new EntryText(new StoreService()), new PrintStream(output, true, UTF_8), false, 1_000);

        final DataReport report = DataReport.of(readOnly, data, bytes -> {});
        dump.print(readOnly, data, 1, Long.MAX_VALUE);

        assertThat(report.problems()).isEmpty();
        assertThat(output.toString(UTF_8)).contains("k" + LAST_INDEX);
        assertThat(output.toString(UTF_8)).contains("Lisbon");
    }

    @Test
    void shouldShowEverythingWhenADirectoryIsInspected() throws IOException {
        final Map<Path, List<Byte>> before = contents();

        final String shown = printed(0, "inspect");

        assertThat(shown)
                .contains("identity    cluster 77 node 1 incarnation abc")
                .contains("hard state  term 3, voted for node 2 (slots: sequence ")
                .contains("catch-up    none")
                .contains("marker      log begins after index 0 of term 0, known to be durable up to index 40")
                .containsPattern("intact +4 +2 +11264 +node 1 +voters=.1 2 3.")
                .containsPattern("0000000001.log +full +1 +\\d+ +2\\.\\.3 ")
                .containsPattern("0000000004.log +active +\\d+ +40 +3\\.\\.3 ");
        assertThat(contents()).as("nothing is changed").isEqualTo(before);
        assertThat(errors.toString()).isEmpty();
    }

    @Test
    void shouldReadTheDirectoryWhenTheNodeIsRunning() {
        try (DataDirectory directory = DataDirectory.open(disk, data, 77, 1, 0xabc, SIZES);
                SegmentedLog log = directory.openLog()) {
            assertThat(log.lastIndex()).isEqualTo(LAST_INDEX);

            assertThat(printed(0, "verify")).startsWith("sound: cluster 77 node 1");
            assertThat(printed(1, "repair")).isEmpty();
            assertThat(errors.toString()).contains("data directory is in use by a running process");
        }
    }

    @ParameterizedTest
    @CsvSource({"'', 0", "Lisbon, 2", "k20, 20", "k40, 40"})
    void shouldContinueADumpAtTheNewStartWhenTheNodeRemovesOldEntries(final String printedFirst, final long seenIndex) {
        try (DataDirectory directory = DataDirectory.open(disk, data, 77, 1, 0xabc, SIZES);
                SegmentedLog log = directory.openLog()) {
            afterWrite = () -> {
                if (output.toString(UTF_8).contains(printedFirst)) {
                    log.compactPrefix(LAST_INDEX);
                    prepareAll(log);
                }
            };

            final List<Long> indexes = printed(0, "dump")
                    .lines()
                    .skip(1)
                    .map(line -> Long.valueOf(line.substring(0, 12).strip()))
                    .toList();

            assertThat(segment(3)).doesNotExist();
            assertThat(indexes).isSorted().doesNotHaveDuplicates();
            assertThat(indexes)
                    .containsAll(LongStream.rangeClosed(1, LAST_INDEX)
                            .filter(index -> index <= seenIndex || index >= log.firstIndex())
                            .boxed()
                            .toList());
            final boolean hasGap = indexes.size() <= LAST_INDEX - indexes.get(0);
            assertThat(errors.toString().contains("removed entries")).isEqualTo(hasGap);
        }
    }

    @ParameterizedTest
    @CsvSource({"dump, true", "dump --limit 2, false"})
    void shouldSayThatADumpLacksEntriesWhenASnapshotEmptiesTheLog(final String line, final boolean lacksEntries) {
        try (DataDirectory directory = DataDirectory.open(disk, data, 77, 1, 0xabc, SIZES);
                SegmentedLog log = directory.openLog()) {
            afterWrite = () -> {
                if (output.toString(UTF_8).contains("Lisbon") && log.lastIndex() == LAST_INDEX) {
                    log.reset(500, 3);
                    prepareAll(log);
                }
            };

            assertThat(printed(0, line)).doesNotContain("k40");
            assertThat(errors.toString().contains("removed entries")).isEqualTo(lacksEntries);
        }
    }

    @Test
    void shouldFailADumpWhenASegmentIsALinkWithoutATarget() throws IOException {
        Files.delete(segment(2));
        Files.createSymbolicLink(segment(2), folder.resolve("unmounted"));

        printed(1, "dump");

        assertThat(errors.toString()).contains("segment cannot be read");
    }

    private static void prepareAll(final SegmentedLog log) {
        for (int step = 0; log.prepare(); step++) {
            assertThat(step).isLessThan(1000);
        }
    }

    @Test
    void shouldNotTakeARemovedSegmentForALogWithoutTheEntry() throws IOException {
        final LogInspection log = DirectoryInspector.inspect(disk, data, () -> NewestSnapshot.NONE, bytes -> {})
                .log();
        Files.delete(segment(1));

        assertThatThrownBy(() -> DirectoryInspector.termAt(disk, log, 4))
                .hasMessageContaining("the log has changed while it was read");
    }

    @Test
    void shouldDescribeEntriesWhenTheyAreDumped() {
        assertThat(printed(0, "dump").lines())
                .hasSize(1 + LAST_INDEX)
                .contains(
                        "           1         2  NO_OP                 0",
                        "           2         2  COMMAND              58  session=1 sequence=9 PUT \"city\" \"Lisbon\"",
                        "           3         2  COMMAND              55  session=1 sequence=9 PUT \"blob\" 0x0001fe")
                .anyMatch(line -> line.contains("MEMBERSHIP") && line.endsWith("ADD_VOTER(4) AUTO"))
                .last()
                .asString()
                .endsWith("PUT \"k40\" \"" + "v".repeat(48) + "\"... (1000 bytes)");
        assertThat(errors.toString()).isEmpty();

        assertThat(printed(0, "dump --from 10 --to 30 --limit 3").lines())
                .hasSize(4)
                .last()
                .asString()
                .contains("k12");
        assertThat(errors.toString()).contains("there are more entries");
    }

    /** A log can be so long that reading all of it takes minutes. */
    @Test
    void shouldReadNoEarlierSegmentsWhenEntriesAreDumped() throws IOException {
        damage(segment(2), 6_000);

        assertThat(printed(0, "dump --from 39").lines())
                .hasSize(3)
                .last()
                .asString()
                .contains("k40");
        assertThat(printed(0, "dump").lines())
                .as("up to the damage")
                .hasSizeBetween(10, LAST_INDEX - 1)
                .last()
                .asString()
                .doesNotContain("k40");
    }

    @Test
    void shouldPrintJsonWhenRequested() throws IOException {
        final JsonNode report = new ObjectMapper().readTree(printed(0, "inspect --json"));
        assertThat(report.get("sound").asBoolean()).isTrue();
        assertThat(report.get("nodeId").asInt()).isEqualTo(1);
        assertThat(report.get("hardState").get(0).get("term").asLong()).isEqualTo(3);
        assertThat(report.get("snapshots").get(0).get("index").asLong()).isEqualTo(4);
        assertThat(report.get("log").get("segments").get(0).get("lastIndex").asLong())
                .isBetween(5L, 39L);

        final List<String> lines =
                printed(0, "dump --json --from 2 --to 3").lines().toList();
        assertThat(lines).hasSize(2);
        assertThat(new ObjectMapper().readTree(lines.get(0)).get("payload").asText())
                .endsWith("PUT \"city\" \"Lisbon\"");

        damage(segment(2), 6_000);
        final JsonNode damaged = new ObjectMapper().readTree(printed(1, "verify --json"));
        assertThat(damaged.get("sound").asBoolean()).isFalse();
        assertThat(damaged.get("problems")).hasSize(1);
        assertThat(damaged.get("log")
                        .get("segments")
                        .get(1)
                        .get("damage")
                        .get("repairable")
                        .asBoolean())
                .isTrue();
    }

    @Slow
    @Test
    void shouldSuggestAndPerformARepairWhenTheLogIsDamaged() throws IOException {
        damage(segment(2), 6_000);

        assertThat(printed(1, "verify"))
                .contains("file=" + segment(2) + ", offset=")
                .contains("balsa log repair " + data);
        assertThat(printed(1, "inspect")).contains("balsa log repair " + data);
        final Map<Path, List<Byte>> before = contents();
        final String planned = printed(0, "repair --dry-run");
        assertThat(planned)
                .contains("would repair")
                .contains("does not vote until it has every committed entry up to index 40");
        assertThat(contents()).as("nothing is changed").isEqualTo(before);

        final String done = printed(0, "repair");

        assertThat(done)
                .contains("repaired: file=" + segment(2))
                .contains(data.resolve("log").resolve("damaged-1").toString())
                .contains(
                        "gets the missing entries from the other nodes, and does not vote until it has every committed entry up to index 40")
                .contains("A leader can be elected only if a majority of all members has lost no entries");
        assertThat(indexIn(done)).isEqualTo(indexIn(planned));
        assertThat(printed(0, "verify")).startsWith("sound");
        assertThat(printed(0, "inspect"))
                .contains("catch-up    the node does not vote until it has every committed entry up to index 40");
        assertThat(printed(0, "dump").lines()).last().asString().matches(" +" + indexIn(done) + "  .*");
        assertThat(printed(1, "repair")).isEmpty();
        assertThat(errors.toString()).contains("log needs no repair");
    }

    /** The later segments are intact. */
    @Test
    void shouldReportDamageOnceWhenASegmentHasNoHeaderOrIsMissing() throws IOException {
        damage(segment(2), 20);
        final String told = "storage is damaged: file=" + segment(2)
                + ", offset=0, expected=a segment header, found=bytes with a wrong checksum; nothing was changed; ";
        assertThat(printed(1, "verify").lines()).singleElement().asString().startsWith(told);

        Files.delete(segment(2));
        assertThat(printed(1, "verify").lines()).singleElement().asString().contains("missing, expected=" + segment(2));
    }

    @Slow
    @Test
    void shouldNameTheMissingFilesWhenTheLogIsLost() throws IOException {
        final Path log = data.resolve("log");
        for (final Path file : disk.list(log)) {
            Files.delete(file);
        }
        assertThat(printed(1, "verify").lines())
                .first()
                .asString()
                .contains("missing, expected=" + log.resolve("marker"));
        assertThat(printed(0, "repair"))
                .contains("repaired: file=" + log.resolve("marker"))
                .contains("does not vote until it has every entry that it had before, according to those nodes");

        Files.move(log, folder.resolve("elsewhere"));

        assertThat(printed(1, "verify")).isEmpty();
        assertThat(errors.toString()).contains("missing, expected=" + log).contains("replace this node");
    }

    /** Returns the last index of the log from the output of a repair. */
    @Test
    @Thorough
    void shouldShowTheSameEntriesAfterConvertAndExtract() {
        DataDirectory.open(disk, data, 77, 1, 0xabc, SIZES, 1, 2, 3).close();
        final Path extracted = folder.resolve("extracted");
        final String entries = outputOf("dump --from 2 --limit 30", data);

        outputOf("convert", data);
        outputOf("convert", data);
        outputOf("extract --group 0 --to " + extracted, data);

        assertThat(outputOf("dump --group 0 --from 2 --limit 30", data)).isEqualTo(entries);
        assertThat(outputOf("dump --from 2 --limit 30", extracted)).isEqualTo(entries);
        assertThat(outputOf("inspect", data)).containsPattern("0 +0 +3 +2 +4 +1 +40 +0 +\\[1, 2, 3]");
        assertThat(outputOf("verify --json", data)).contains("\"firstMembers\":[1,2,3]", "\"lastIndex\":40");
        Map.of(
                        "dump",
                        "the directory holds many groups",
                        "dump --group 1",
                        "the host has no group 1",
                        "inspect --group 1",
                        "the host has no such group",
                        "repair --group 0",
                        "a repair covers all groups")
                .forEach((wrong, cause) -> {
                    assertThat(run(wrong, data)).as(wrong).isEqualTo(CommandLine.ExitCode.USAGE);
                    assertThat(errors.toString()).contains(cause);
                });
    }

    private String outputOf(final String line, final Path directory) {
        output.reset();
        assertThat(run(line, directory)).as("%s", errors).isZero();
        return output.toString(UTF_8);
    }

    private static long indexIn(final String said) {
        final String before = "with index ";
        final int from = said.indexOf(before) + before.length();
        return Long.parseLong(said.substring(from, said.indexOf(';', from)));
    }

    @Test
    void shouldAdviseToReplaceTheNodeWhenNoRepairHelps() throws IOException {
        final Path hardState = data.resolve("hard-state");
        damage(hardState, 30);
        assertThat(printed(0, "verify")).as("one slot is enough").startsWith("sound");
        damage(hardState, 4096 + 30);
        assertThat(printed(1, "verify")).contains("hard state is damaged").doesNotContain("balsa log repair");
        damage(segment(2), 6_000);
        assertThat(printed(1, "repair")).isEmpty();
        assertThat(errors.toString())
                .contains("repairing the log would not help")
                .contains("replace this node");
    }

    @Test
    void shouldNotAdviseAStartWhenTheLogIsIntactButTheNodeCannotStart() throws IOException {
        final Path peers = data.resolve("peers");
        final Path others = data.resolveSibling("others");
        try (DataDirectory directory = DataDirectory.open(disk, others, 7, 2, 1, SIZES)) {
            final ReplicaFiles file = directory.state();
            file.writePeer(3, 10, false);
        }
        Files.copy(others.resolve("peers"), peers, StandardCopyOption.REPLACE_EXISTING);

        assertThat(printed(1, "repair")).isEmpty();

        assertThat(errors.toString())
                .contains("log needs no repair, but something else is damaged")
                .contains("file=" + peers)
                .doesNotContain("next: start the node");
    }

    @Test
    void shouldRemoveNothingWhenEntriesAreMissingBeforeTheLog() throws IOException {
        try (DataDirectory directory = DataDirectory.openExisting(disk, data, SIZES);
                SegmentedLog log = directory.openLog()) {
            log.reset(100, 3);
        }
        final Map<Path, List<Byte>> before = contents();
        assertThat(printed(1, "verify")).contains("entries are missing between snapshot and log");

        assertThat(printed(1, "repair")).isEmpty();

        assertThat(errors.toString())
                .contains("repairing the log would not help: entries are missing between snapshot and log")
                .contains("log begins after=100, newest intact snapshot ends at=4");
        assertThat(contents()).isEqualTo(before);
    }

    @Test
    void shouldReportDamageWhenAFileNeededForTheStartIsDamaged() throws IOException {
        final Path membership = data.resolve("membership");
        damage(membership, 30);
        assertThat(printed(0, "verify")).as("one slot is enough").startsWith("sound");

        damage(membership, 4096 + 30);

        assertThat(printed(1, "verify"))
                .contains("storage is damaged: file=" + membership)
                .contains("replace this node");
    }

    @Test
    void shouldFindDamageWhenItIsInASnapshot() throws IOException {
        try (Stream<Path> files = Files.list(data.resolve(SnapshotStore.DIRECTORY))) {
            damage(files.findFirst().orElseThrow(), 5_000);
        }

        assertThat(printed(1, "verify")).contains(".snapshot, offset=4608").contains("replace this node");
        assertThat(printed(1, "inspect")).containsPattern("damaged +4 +2 ");
    }

    @Test
    void shouldPrintProgressWhenReadingTakesLong() {
        final long[] seconds = {0};
        clock = () -> seconds[0]++ * 1_000_000_000L;

        assertThat(printed(0, "verify")).startsWith("sound");

        assertThat(errors.toString().lines()).isNotEmpty().allMatch(line -> line.matches("read \\S+ MB in \\d+ s ..."));
        assertThat(errors.toString()).doesNotContain("in 1 s");
    }

    @Slow
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "inspect            | not the data directory of a node",
                "verify             | not the data directory of a node",
                "dump               | not the data directory of a node",
                "repair             | not the data directory of a node",
                "dump --limit 0     | invalid range of entries",
                "dump --from 5 --to 4 | invalid range of entries",
                "dump --from x      | 'x' is not a long",
                "mend               | Unmatched argument",
            })
    void shouldReturnTwoWhenArgumentsAreInvalid(final String line, final String expected) {
        assertThat(run(line, folder.resolve("node-1"))).isEqualTo(2);

        assertThat(errors.toString()).startsWith("log").contains(expected);
        assertThat(errors.toString().lines()).hasSize(1);
        assertThat(output.toString(UTF_8)).isEmpty();
    }

    @Test
    void shouldSuggestTheDataDirectoryWhenTheFolderOfANodeIsGiven() {
        assertThat(run("verify", folder.resolve("node-1"))).isEqualTo(2);

        assertThat(errors.toString()).contains("use " + data);
    }

    @Test
    void shouldNameTheMissingFileWhenADirectoryHasLostItsIdentity() throws IOException {
        Files.delete(data.resolve("node.id"));

        assertThat(run("verify", data)).isEqualTo(1);

        assertThat(errors.toString()).contains("a file is missing, expected=" + data.resolve("node.id"));
    }

    @Slow
    @Test
    void shouldPrintHelpWhenRequested() {
        for (final String command : List.of("", "inspect ", "verify ", "dump ", "repair ")) {
            assertThat(run(command + "--help", data)).isZero();
        }
        assertThat(help.toString())
                .contains("Usage: log repair")
                .contains("--dry-run")
                .contains("Exit codes");
    }

    private Path segment(final int sequence) {
        return data.resolve("log").resolve("000000000" + sequence + ".log");
    }

    private void damage(final Path file, final long offset) throws IOException {
        try (DiskFile opened = disk.open(file)) {
            final ByteBuffer one = ByteBuffer.allocate(1);
            opened.read(offset, one);
            one.put(0, (byte) (one.get(0) ^ 0x20));
            opened.write(offset, one.rewind());
        }
    }

    private Map<Path, List<Byte>> contents() throws IOException {
        final Map<Path, List<Byte>> contents = new HashMap<>();
        try (Stream<Path> files = Files.walk(data)) {
            files.filter(Files::isRegularFile)
                    .filter(file -> !file.endsWith("LOCK"))
                    .forEach(file -> contents.put(file, bytesOf(file)));
        }
        return contents;
    }

    private static List<Byte> bytesOf(final Path file) {
        try {
            final List<Byte> bytes = new ArrayList<>();
            for (final byte one : Files.readAllBytes(file)) {
                bytes.add(one);
            }
            return bytes;
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String printed(final int exitCode, final String line) {
        output.reset();
        assertThat(run(line, data)).as("%s: %s%s", line, errors, output).isEqualTo(exitCode);
        return output.toString(UTF_8);
    }

    private int run(final String line, final Path directory) {
        final CommandLine commandLine = StoreLog.commandLine(new PrintStream(output, true, UTF_8), clock);
        commandLine.setErr(new PrintWriter(errors, true));
        commandLine.setOut(new PrintWriter(help, true));
        return commandLine.execute((line + " " + directory).strip().split(" +", -1));
    }
}
