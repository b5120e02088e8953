package io.balsa.compare.build;

import io.balsa.compare.fork.Arm;
import io.balsa.compare.fork.BenchmarkModule;
import io.balsa.compare.fork.ClassLog;
import io.balsa.compare.fork.ForkHelpers;
import io.balsa.compare.fork.ForkPlan;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reports which changed classes the benchmarks have loaded, and from where. A stale copy ends the comparison; see {@link ChangedCode}.
 *
 * <p>The remarks are short. A file has all lines, with tabs between class, arm, checksum and source. A continued comparison adds to it.
 *
 * <p>Threading: one thread.
 */
public final class ClassReport implements ClassLog.Listener {
    /** The start of the remark that lists changed code which no benchmark has loaded. */
    public static final String NOT_MEASURED = "not measured";

    private static final String LOADED = "changed classes that each side loaded from its own build: ";
    private static final String RESOURCES = "changed resources: ";
    private static final String UNCHECKED = "this JVM does not log its classes, so their sources were not checked";
    private static final int TOLD_NAMES = 8;
    private static final int SOURCE_COLUMN = 3;

    private final ChangedCode changes;
    private final Path file;
    private final Map<Path, String> origins = new HashMap<>();
    private final Set<String> lines = new TreeSet<>();
    private final Set<String> warnings = new TreeSet<>();

    /** The benchmarks that have run, and whether a fork may have loaded a changed class. */
    private final Map<String, Boolean> touched = new ConcurrentHashMap<>();

    /** Creates a report, or continues the one in the file. */
    public ClassReport(final ChangedCode changes, final Path file) throws IOException {
        this.changes = changes;
        this.file = file;
        origins.putAll(BuildStore.origins(changes.armA.jar()));
        origins.putAll(BuildStore.origins(changes.armB.jar()));
        if (Files.exists(file)) {
            Files.readAllLines(file).stream()
                    .filter(line -> line.split("\t", -1).length > SOURCE_COLUMN)
                    .forEach(lines::add);
        }
    }

    /** Returns whether the {@link #remarks} of a continued comparison replace this one. */
    public static boolean isOwn(final String remark) {
        return Stream.of(NOT_MEASURED, LOADED, Unmeasured.CONSTANTS).anyMatch(remark::startsWith);
    }

    @Override
    public void onFork(
            final Arm arm, final ForkPlan plan, final BenchmarkModule module, final List<ClassLog.Load> loads)
            throws IOException {
        if (loads.isEmpty()) {
            warnings.add(UNCHECKED);
        }
        final String helpers = ForkHelpers.jar().toRealPath().toString();
        final int known = lines.size();
        touched.merge(
                plan.key(),
                loads.isEmpty()
                        || loads.stream()
                                .anyMatch(load -> changes.classes.contains(load.file())
                                        && !load.source().equals(helpers)),
                Boolean::logicalOr);
        for (final ClassLog.Load load : loads) {
            if (load.source().equals(helpers)) {
                continue;
            }
            final Optional<String> missed = changes.missed(arm, module, load);
            if (missed.isPresent()) {
                refuse(missed.get(), plan, load);
            } else if (changes.classes.contains(load.file())) {
                final String sum = changes.checksum(arm, load).stream()
                        .map(Long::toHexString)
                        .collect(Collectors.joining());
                lines.add(String.join("\t", name(load.file()), arm.name(), sum, origin(load)));
            }
        }
        if (lines.size() > known || Files.notExists(file)) {
            Files.write(
                    file,
                    Stream.concat(lines.stream(), unmeasured().names.stream().map(name -> name + "\t" + NOT_MEASURED))
                            .toList());
        }
    }

    /** Returns whether the change consists of classes, and the logs of a benchmark's forks show that it has loaded none of them. */
    public boolean isUntouched(final String benchmark) {
        return !(changes.classes.isEmpty() && changes.moved.isEmpty())
                && changes.resources.isEmpty()
                && !changes.edits.mayIncludeData()
                && changes.armA.javaHome().equals(changes.armB.javaHome())
                && !touched.getOrDefault(benchmark, true);
    }

    private String origin(final ClassLog.Load load) {
        return origins.getOrDefault(new File(load.source()).toPath(), load.source());
    }

    private void refuse(final String missed, final ForkPlan plan, final ClassLog.Load load) throws IOException {
        if (!changes.edits.allowsStale()) {
            throw new IOException(
                    "a benchmark does not run the changed code of its build, because it loaded " + name(load.file())
                            + " from " + origin(load) + ": benchmark=" + plan.benchmark() + ", changed=" + missed
                            + "; make the benchmarks depend on the version that these sources build, not on a released or installed one."
                            + " To compare them as they are, use --allow-identical");
        }
        warnings.add(NOT_MEASURED + ", because a benchmark ran another copy: " + name(missed));
    }

    /** Returns the classes that the arms have loaded in different versions, each with its source in the last arm. */
    private Map<String, String> measured() {
        final Map<String, String> sources = new TreeMap<>();
        final Map<String, Map<String, Set<String>>> versions = new HashMap<>();
        for (final String line : lines) {
            final String[] cells = line.split("\t", SOURCE_COLUMN + 1);
            sources.put(cells[0], cells[SOURCE_COLUMN]);
            versions.computeIfAbsent(cells[0], name -> new HashMap<>())
                    .computeIfAbsent(cells[1], arm -> new HashSet<>())
                    .add(cells[SOURCE_COLUMN - 1]);
        }
        versions.forEach((name, byArm) -> {
            if (byArm.size() > 1 && Set.copyOf(byArm.values()).size() == 1) {
                sources.remove(name);
            }
        });
        return sources;
    }

    /** Returns what the reader of the verdicts must know. */
    public List<String> remarks() {
        final Map<String, List<String>> bySource = new TreeMap<>();
        measured().forEach((name, source) -> bySource.computeIfAbsent(
                        new File(source).getName(), unused -> new ArrayList<>())
                .add(name));
        final List<String> remarks = new ArrayList<>();
        add(
                remarks,
                LOADED,
                bySource.entrySet().stream()
                        .map(one -> few(one.getValue(), ", ") + placeOf(one.getKey()))
                        .toList(),
                "; ");
        remarks.addAll(unmeasured().remarks());
        add(remarks, RESOURCES, changes.resources, ", ");
        warnings.stream().limit(TOLD_NAMES).forEach(remarks::add);
        return remarks;
    }

    /** A kept copy has a number as its name, which tells the reader nothing; see {@link BuildStore#onlyJar}. */
    private static String placeOf(final String source) {
        return source.matches("\\d+") ? "" : " in " + source;
    }

    private Unmeasured unmeasured() {
        final Set<String> loaded = measured().keySet().stream()
                .map(name -> name.replace('.', '/') + ".class")
                .collect(Collectors.toSet());
        // Without a log, any class may have been loaded.
        return new Unmeasured(changes, warnings.contains(UNCHECKED) ? changes.classes : loaded);
    }

    static void add(
            final List<String> remarks, final String start, final Collection<String> names, final String separator) {
        if (!names.isEmpty()) {
            remarks.add(start + few(names, separator));
        }
    }

    static String few(final Collection<String> names, final String separator) {
        return names.stream().limit(TOLD_NAMES).collect(Collectors.joining(separator))
                + (names.size() > TOLD_NAMES ? " and " + (names.size() - TOLD_NAMES) + " more" : "");
    }

    static String name(final String file) {
        return BuildContent.isClass(file) ? file.replaceFirst("\\.class$", "").replace('/', '.') : file;
    }
}
