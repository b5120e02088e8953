package io.balsa.compare.build;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The changes that no benchmark has loaded: the user's sources, then other classes of the project, then each dependency. */
final class Unmeasured {
    /** The start of the remark for classes that work without being loaded. */
    static final String CONSTANTS = "not loaded, but loaded classes have copies of their constants: ";

    private static final String UNLOADED = ClassReport.NOT_MEASURED + ", because no benchmark loaded ";
    private static final int TOLD_LIBRARIES = 20;

    /** All classes that were not measured, and the sources that changed no class. */
    final List<String> names = new ArrayList<>();

    private final List<String> unbuilt;
    private final List<String> sources = new ArrayList<>();
    private final List<String> classes = new ArrayList<>();
    private final List<String> constants = new ArrayList<>();
    private final Map<String, List<String>> libraries = new TreeMap<>();

    /** @param loaded the changed class files that were measured */
    Unmeasured(final ChangedCode changes, final Set<String> loaded) {
        unbuilt = changes.unbuilt;
        final Map<String, List<String>> bySource = new TreeMap<>();
        for (final String file : changes.unloaded(loaded)) {
            final String name = ClassReport.name(file);
            if (changes.hasConstantsIn(file, loaded)) {
                constants.add(name);
            } else {
                names.add(name);
                changes.source(file)
                        .map(source -> bySource.computeIfAbsent(source, none -> new ArrayList<>()))
                        .or(() -> changes.library(file)
                                .map(jar -> libraries.computeIfAbsent(jar, none -> new ArrayList<>())))
                        .orElse(classes)
                        .add(name);
            }
        }
        names.addAll(unbuilt);
        final Set<String> inPart =
                loaded.stream().flatMap(file -> changes.source(file).stream()).collect(Collectors.toSet());
        bySource.keySet().stream().filter(source -> !inPart.contains(source)).forEach(sources::add);
        bySource.forEach((source, parts) -> {
            if (inPart.contains(source)) {
                sources.add(source + " (only " + ClassReport.few(parts, ", ").replaceAll("\\w+\\.", "") + ")");
            }
        });
    }

    List<String> remarks() {
        final List<String> remarks = new ArrayList<>();
        ClassReport.add(remarks, UNLOADED + "these edits: ", sources, ", ");
        ClassReport.add(
                remarks, ClassReport.NOT_MEASURED + ", because these edits changed no built file: ", unbuilt, ", ");
        ClassReport.add(remarks, UNLOADED + "these changed classes: ", classes, ", ");
        ClassReport.add(remarks, CONSTANTS, constants, ", ");
        // Without sources, the user's code is among the libraries. It usually has the fewest changes.
        libraries.entrySet().stream()
                .sorted(Comparator.comparingInt(library -> library.getValue().size()))
                .limit(TOLD_LIBRARIES)
                .forEach(library -> ClassReport.add(
                        remarks,
                        UNLOADED + "these changed classes of " + library.getKey() + ": ",
                        library.getValue(),
                        ", "));
        if (libraries.size() > TOLD_LIBRARIES) {
            remarks.add(UNLOADED + "changed classes of " + (libraries.size() - TOLD_LIBRARIES) + " more dependencies");
        }
        return remarks;
    }
}
