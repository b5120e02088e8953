package io.balsa.rocksdb;

import static io.balsa.rocksdb.DrivenMachine.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.statemachine.DiskStateMachine;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BuiltinComparator;
import org.rocksdb.CompactionStyle;
import org.rocksdb.DbPath;
import org.rocksdb.Env;
import org.rocksdb.HashSkipListMemTableConfig;
import org.rocksdb.IndexType;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.PlainTableConfig;
import org.rocksdb.RateLimiter;
import org.rocksdb.RemoveEmptyValueCompactionFilter;
import org.rocksdb.RocksMemEnv;
import org.rocksdb.SstPartitionerFixedPrefixFactory;
import org.rocksdb.WriteBufferManager;

/** Runs reads, scans, snapshots, restores and splits with changed options, in a shared database and in one of its own. */
class TuningsTest {
    private static final Consumer<Options> PREFIXES = options -> options.useFixedLengthPrefixExtractor(8);
    private static final List<String> KEYS = Stream.concat(
                    Stream.of("", "b", "n"),
                    IntStream.range(0, 300)
                            .mapToObj(i -> List.of("articles/", "orders/", "warehouses/")
                                            .get(i / 100)
                                    + i))
            .toList();

    @TempDir
    private Path folder;

    static Stream<Named<Consumer<Options>>> usualTunings() {
        final Consumer<Options> hashed = PREFIXES.andThen(options -> options.setAllowConcurrentMemtableWrite(false));
        return Stream.of(
                Named.of(
                        "capped prefix",
                        options -> options.useCappedPrefixExtractor(6).setMemtablePrefixBloomSizeRatio(0.1)),
                Named.of(
                        "only prefixes in filters",
                        PREFIXES.andThen(options ->
                                options.setTableFormatConfig(tables(options).setWholeKeyFiltering(false)))),
                Named.of(
                        "hash index",
                        PREFIXES.andThen(options ->
                                options.setTableFormatConfig(tables(options).setIndexType(IndexType.kHashSearch)))),
                Named.of(
                        "hashed skip lists",
                        hashed.andThen(options -> options.setMemTableConfig(new HashSkipListMemTableConfig()))),
                Named.of("point lookups", options -> options.optimizeForPointLookup(8)),
                Named.of("small database", Options::optimizeForSmallDb),
                Named.of("levels", Options::optimizeLevelStyleCompaction),
                Named.of("universal", Options::optimizeUniversalStyleCompaction),
                Named.of("bulk load", Options::prepareForBulkLoad),
                Named.of("blobs", options -> options.setEnableBlobFiles(true).setEnableBlobGarbageCollection(true)),
                Named.of("updates in place", hashed.andThen(options -> options.setInplaceUpdateSupport(true))),
                Named.of(
                        "tables by prefix",
                        options -> options.setSstPartitionerFactory(new SstPartitionerFixedPrefixFactory(4))),
                Named.of(
                        "budgets",
                        options -> options.setRateLimiter(new RateLimiter(1 << 30))
                                .setWriteBufferManager(new WriteBufferManager(64 << 20, new LRUCache(64 << 20)))));
    }

    @Test
    void shouldKeepAllKeysWithAPrefixExtractor() throws IOException {
        shouldKeepAllKeys(PREFIXES);
    }

    @ParameterizedTest
    @MethodSource("usualTunings")
    @Thorough
    void shouldKeepAllKeys(final Consumer<Options> tuning) throws IOException {
        useShared(tuning, folder);
        useOwn(tuning, folder);
    }

    @Test
    void shouldAllowPlainTablesOnlyInADatabaseOfItsOwn() throws IOException {
        final Consumer<Options> plain =
                options -> options.setTableFormatConfig(new PlainTableConfig().setHashTableRatio(0));

        useOwn(plain, folder);

        assertThatThrownBy(() -> useShared(plain, folder)).hasMessageContaining("option=tableFormatConfig");
    }

    @Test
    void shouldRefuseUnsafeOptionsByName() {
        final List<DbPath> elsewhere = List.of(new DbPath(folder.resolve("elsewhere"), 1));
        Map.<String, Consumer<Options>>of(
                        "comparator", options -> options.setComparator(BuiltinComparator.REVERSE_BYTEWISE_COMPARATOR),
                        "compactionFilter",
                                options -> options.setCompactionFilter(new RemoveEmptyValueCompactionFilter()),
                        "compactionStyle", options -> options.setCompactionStyle(CompactionStyle.FIFO),
                        "rowCache", options -> options.setRowCache(new LRUCache(1 << 20)),
                        "env", options -> options.setEnv(new RocksMemEnv(Env.getDefault())),
                        "dbPaths", options -> options.setDbPaths(elsewhere),
                        "cfPaths", options -> options.setCfPaths(elsewhere),
                        "tableFormatConfig",
                                PREFIXES.andThen(options -> options.setTableFormatConfig(new PlainTableConfig())))
                .forEach((name, tuning) ->
                        assertThatThrownBy(() -> own(tuning, folder)).hasMessageContaining("option=" + name));
    }

    /** Finds the setters by reflection, so that it also covers those of a newer RocksDB. */
    static Stream<Named<Consumer<Options>>> singleOptions() {
        return Stream.of(Options.class, BlockBasedTableConfig.class)
                .flatMap(type -> Stream.of(type.getDeclaredMethods()).filter(method -> method.getReturnType() == type))
                .filter(method -> method.getName().startsWith("set") && method.getParameterCount() == 1)
                .flatMap(setter -> valuesOf(setter.getParameterTypes()[0])
                        .map(value -> Named.of(
                                setter.getName() + " " + value,
                                PREFIXES.andThen(options -> set(options, setter, value)))));
    }

    private static Stream<?> valuesOf(final Class<?> type) {
        final Map<Class<?>, List<?>> values = Map.of(
                boolean.class,
                List.of(false, true),
                int.class,
                List.of(4),
                long.class,
                List.of(1L << 20),
                double.class,
                List.of(0.5));
        return type.isEnum() ? Stream.of(type.getEnumConstants()) : values.getOrDefault(type, List.of()).stream();
    }

    private static void set(final Options options, final Method setter, final Object value) {
        try {
            setter.invoke(setter.getDeclaringClass() == Options.class ? options : tables(options), value);
        } catch (final ReflectiveOperationException e) {
            // Some setters have no native method.
            throw new IllegalArgumentException("RocksDB rejects " + setter, e);
        }
        options.setTableFormatConfig(tables(options));
    }

    @ParameterizedTest
    @MethodSource("singleOptions")
    @Thorough
    void shouldKeepAllKeysOrRefuseToOpen(final Consumer<Options> tuning) throws IOException {
        try {
            own(tuning, folder.resolve("trial")).close();
        } catch (final IllegalArgumentException | IOException refused) {
            assertThat(refused).hasMessageContaining("RocksDB");
            return;
        }
        shouldKeepAllKeys(tuning);
    }

    private static void useShared(final Consumer<Options> tuning, final Path folder) throws IOException {
        final NavigableSet<String> keys;
        try (SharedDatabase database = SharedDatabase.open(folder.resolve("shared"), 8 << 20, tuning);
                DrivenMachine parent = new DrivenMachine(database, 1).openIn(folder.resolve("1"));
                DrivenMachine child = new DrivenMachine(database, 2).openIn(folder.resolve("2"))) {
            keys = fillAndRestore(parent, folder.resolve("copy"));
            parent.run(batch -> batch.split(2, bytes("middle/key"), null, List.of()));
            parent.part.write(folder.resolve("part"));
            parent.write(9);
            child.restore(folder.resolve("part"));
            assertThat(database.reclaim()).isTrue();
            check(parent, keys.headSet("m", false));
            parent.delete();
            assertThat(database.reclaim()).isTrue();
        }
        try (SharedDatabase database = SharedDatabase.open(folder.resolve("shared"), 8 << 20, tuning);
                DrivenMachine child = new DrivenMachine(database, 2).openIn(folder.resolve("2"))) {
            check(child, keys.tailSet("m", true));
        }
    }

    private static void useOwn(final Consumer<Options> tuning, final Path folder) throws IOException {
        try (DrivenMachine machine = own(tuning, folder.resolve("own"))) {
            fillAndRestore(machine, folder.resolve("links"));
        }
    }

    private static NavigableSet<String> fillAndRestore(final DrivenMachine machine, final Path snapshot)
            throws IOException {
        final NavigableSet<String> keys = new TreeSet<>(KEYS);
        check(machine.put(KEYS.toArray(String[]::new)).write(1), keys);
        machine.beginCheckpoint(Path.of(snapshot + "-first")).finish();
        machine.deleteRecords(1);
        final List<String> deleted = KEYS.subList(90, 120);
        deleted.forEach(keys::remove);
        machine.run(batch -> deleted.forEach(key -> batch.delete(bytes(key))));
        check(machine.put("b"), keys);
        final DiskStateMachine.Checkpoint checkpoint = machine.write(2).beginCheckpoint(snapshot);
        machine.run(batch -> batch.put(bytes("b"), bytes("?")));
        machine.put("later").write(3);
        checkpoint.finish();
        assertThat(machine.restore(snapshot)).isEqualTo(2);
        check(machine, keys);
        return keys;
    }

    private static void check(final DrivenMachine machine, final NavigableSet<String> expected) {
        assertThat(machine.keys()).isEqualTo(List.copyOf(expected));
        machine.run(batch -> {
            KEYS.forEach(key ->
                    assertThat(batch.get(bytes(key))).as(key).isEqualTo(expected.contains(key) ? bytes(key) : null));
            assertThat(batch.scan(bytes("absent/key"), bytes("x"), KEYS.size()))
                    .hasSameSizeAs(new TreeSet<>(expected).tailSet("a"));
        });
    }

    private static DrivenMachine own(final Consumer<Options> tuning, final Path folder) throws IOException {
        return new DrivenMachine() {
            @Override
            protected void configure(final Options options) {
                tuning.accept(options);
            }
        }.openIn(folder);
    }

    private static BlockBasedTableConfig tables(final Options options) {
        return (BlockBasedTableConfig) options.tableFormatConfig();
    }
}
