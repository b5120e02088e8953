package io.balsa.compare.maven;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Tells the options that the user has typed from those that belong to the work tree. Maven merges both before a goal starts. The typed ones
 * apply to both builds, while each commit has its own {@code .mvn/maven.config}.
 *
 * <p>An option is named in its short form, with one property, profile or module: {@code -Dsize}, {@code -P!checks}, {@code -s}.
 */
record TypedOptions(Set<String> typed, Set<String> configured) {
    private static final Pattern OPTION =
            Pattern.compile("(?<![^\\s\"])(--[a-z-]+|-(?:amd?|pl|g[st]|[DPsto]))(?=[\\s\"=]*([^\\s\"=]*))");

    private static final Map<String, String> SHORT = Map.of(
            "--define", "-D",
            "--activate-profiles", "-P",
            "--projects", "-pl",
            "--also-make", "-am",
            "--also-make-dependents", "-amd",
            "--offline", "-o",
            "--settings", "-s",
            "--global-settings", "-gs",
            "--toolchains", "-t",
            "--global-toolchains", "-gt");

    /**
     * Finds the options.
     *
     * @param configuration the words of {@code .mvn/maven.config}
     * @param profiles the profiles that Maven's settings activate; each build reads those itself
     */
    static TypedOptions of(final String commandLine, final List<String> configuration, final List<String> profiles) {
        final Set<String> configured = namesIn(String.join(" ", configuration));
        profiles.forEach(profile -> configured.add("-P" + profile));
        return new TypedOptions(namesIn(commandLine), configured);
    }

    private static Set<String> namesIn(final String line) {
        final Set<String> names = new HashSet<>();
        for (final Matcher found = OPTION.matcher(line); found.find(); ) {
            final String option = SHORT.getOrDefault(found.group(1), found.group(1));
            names.add(option);
            for (final String item : found.group(2).split(",", -1)) {
                names.add(option + item.replaceFirst("^-", "!").replaceFirst("^(!?)[+?]+", "$1"));
            }
        }
        return names;
    }

    /** Returns whether an option that is in effect applies to both builds. */
    boolean appliesToBoth(final String name) {
        return typed.contains(name) || !configured.contains(name);
    }
}
