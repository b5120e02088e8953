package io.balsa;

import com.tngtech.archunit.core.domain.JavaClass;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which source file uses which, by the names of their top-level classes. It reads the class files, because ArchUnit misses constants that
 * the compiler has inlined. A sealed type does not count as a user of its permitted subtypes.
 */
record FileGraph(Map<String, Set<String>> uses) {
    private static final Pattern TOP_LEVEL_NAME = Pattern.compile("io/balsa/[\\w/]+");

    static FileGraph of(final Stream<JavaClass> classes) {
        final Map<String, Set<String>> uses = new HashMap<>();
        classes.forEach(type -> {
            final Set<String> used = namesIn(type);
            if (type.reflect().isSealed()) {
                Stream.of(type.reflect().getPermittedSubclasses()).forEach(subtype -> used.remove(subtype.getName()));
            }
            final String file = type.getName().split("\\$", 2)[0];
            used.remove(file);
            uses.computeIfAbsent(file, _ -> new HashSet<>()).addAll(used);
        });
        return new FileGraph(uses);
    }

    private static Set<String> namesIn(final JavaClass type) {
        try (InputStream in = type.getSource().orElseThrow().getUri().toURL().openStream()) {
            return TOP_LEVEL_NAME
                    .matcher(new String(in.readAllBytes(), StandardCharsets.ISO_8859_1))
                    .results()
                    .map(name -> name.group().replace('/', '.'))
                    .collect(Collectors.toCollection(HashSet::new));
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String packageOf(final String file) {
        return file.substring(0, file.lastIndexOf('.'));
    }

    /** Returns the graph of the packages. */
    FileGraph ofPackages() {
        final Map<String, Set<String>> packages = new HashMap<>();
        uses.forEach((file, used) -> used.stream()
                .map(FileGraph::packageOf)
                .filter(other -> !other.equals(packageOf(file)))
                .forEach(packages.computeIfAbsent(packageOf(file), _ -> new HashSet<>())::add));
        return new FileGraph(packages);
    }

    /** Returns the sets whose members all reach each other. */
    Set<Set<String>> circles() {
        final Map<String, Set<String>> reached =
                uses.keySet().stream().collect(Collectors.toMap(name -> name, this::reach));
        return uses.keySet().stream()
                .<Set<String>>map(name -> reached.get(name).stream()
                        .filter(other -> reached.getOrDefault(other, Set.of()).contains(name))
                        .collect(Collectors.toCollection(TreeSet::new)))
                .filter(circle -> !circle.isEmpty())
                .collect(Collectors.toSet());
    }

    private Set<String> reach(final String start) {
        final Set<String> seen = new HashSet<>();
        final Queue<String> open = new ArrayDeque<>(List.of(start));
        while (!open.isEmpty()) {
            uses.getOrDefault(open.remove(), Set.of()).stream()
                    .filter(seen::add)
                    .forEach(open::add);
        }
        return seen;
    }
}
