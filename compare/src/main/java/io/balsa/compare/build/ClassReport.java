package io.balsa.compare.build;

import io.balsa.compare.fork.Arm;
import io.balsa.compare.fork.BenchmarkModule;
import io.balsa.compare.fork.ClassLog;
import io.balsa.compare.fork.ForkHelpers;
import io.balsa.compare.fork.ForkPlan;
import io.balsa.compare.platform.Names;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Checks from where the benchmarks load the changed classes. A stale copy ends the comparison; see {@link ChangedCode}.
 *
 * <p>A file lists these classes, with tabs between class, arm, checksum and source. A continued comparison adds to it.
 *
 * <p>Threading: one thread.
 */
public final class ClassReport implements ClassLog.Listener {
    /** The start of the remark that lists changes which no build or no benchmark has used. */
    public static final String NOT_MEASURED = "not measured";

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
            Files.write(file, lines);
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

    /** Returns what the reader of the verdicts must know. */
    public List<String> remarks() {
        final List<String> remarks = new ArrayList<>();
        add(remarks, NOT_MEASURED + ", because these edits changed no built file: ", changes.unbuilt);
        warnings.stream().limit(TOLD_NAMES).forEach(remarks::add);
        return remarks;
    }

    static void add(final List<String> remarks, final String start, final Collection<String> names) {
        if (!names.isEmpty()) {
            remarks.add(start + Names.few(names));
        }
    }

    static String name(final String file) {
        return BuildContent.isClass(file) ? file.replaceFirst("\\.class$", "").replace('/', '.') : file;
    }
}
