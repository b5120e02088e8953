package io.balsa.compare.reach;

import io.balsa.compare.build.ChangedCode;
import io.balsa.compare.build.ChangedCode.ChangedClass;
import io.balsa.compare.fork.ForkPlan;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * What differs between two builds, method by method. The code of the project comes before that of its dependencies.
 *
 * @param edited the methods whose code differs
 * @param added the methods that only the new build has
 * @param removed the methods that only the old build has
 * @param reshaped the classes whose change can work without a call: they are new or gone, or their outline differs or is unknown
 * @param strays the new classes that no other changed class names; only reflection can find them
 * @param unlisted the classes whose methods no verdict names: tests, and the originals of relocated classes
 * @param unknowns the differences that can affect any benchmark, as reasons for the reader
 */
record CodeChange(
        Set<String> edited,
        Set<String> added,
        Set<String> removed,
        Set<String> reshaped,
        Set<String> strays,
        Set<String> unlisted,
        List<String> unknowns) {
    static CodeChange of(final ChangedCode builds, final List<ForkPlan> benchmarks) throws IOException {
        final CodeChange change = new CodeChange(
                new LinkedHashSet<>(),
                new LinkedHashSet<>(),
                new LinkedHashSet<>(),
                new LinkedHashSet<>(),
                new LinkedHashSet<>(),
                new HashSet<>(),
                builds.unknowns(benchmarks));
        for (final ChangedClass one : builds.changedClasses()) {
            change.add(one);
        }
        return change;
    }

    private void add(final ChangedClass one) {
        if (!one.isListed()) {
            unlisted.add(one.name());
        }
        if (one.isStray()) {
            strays.add(one.name());
        }
        final ClassCode then;
        final ClassCode now;
        try {
            then = ClassCode.of(one.before());
            now = ClassCode.of(one.after());
        } catch (final IllegalArgumentException | IndexOutOfBoundsException e) {
            reshaped.add(one.name()); // The file is damaged, or newer than ASM.
            return;
        }
        if (!one.isExact() || !then.outlines().equals(now.outlines())) {
            reshaped.add(one.name());
        }
        for (final String method : new TreeSet<>(now.methods().keySet())) {
            if (!then.methods().containsKey(method)) {
                added.add(method);
            } else if (!then.methods().get(method).equals(now.methods().get(method))) {
                edited.add(method);
            }
        }
        then.methods().keySet().stream()
                .filter(method -> !now.methods().containsKey(method))
                .sorted()
                .forEach(removed::add);
    }

    /** Returns all changed methods. */
    Stream<String> methods() {
        return Stream.of(edited, added, removed).flatMap(Set::stream);
    }

    /** Returns all changed classes. */
    Stream<String> classes() {
        return Stream.concat(methods().map(Methods::owner), reshaped.stream()).distinct();
    }

    boolean hasCode() {
        return classes().findAny().isPresent();
    }
}
