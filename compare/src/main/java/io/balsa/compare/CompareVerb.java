package io.balsa.compare;

import io.balsa.compare.build.Build;
import io.balsa.compare.build.BuildStore;
import io.balsa.compare.build.Commits;
import io.balsa.compare.build.ProjectBuilder;
import io.balsa.compare.build.Recipe;
import io.balsa.compare.build.Workplace;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.flames.ProfileEvent;
import io.balsa.compare.platform.OperatingSystem;
import io.balsa.compare.report.comparison.Standing;
import io.balsa.compare.scores.ResultFile;
import io.balsa.compare.scores.ScoreComparison;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The commands {@code compare}, {@code run}, {@code flame} and {@code bisect}. They find the builds that the user names. An object runs once. */
@Command(
        name = "versus",
        customSynopsis = {
            "versus compare [OPTIONS] OLD NEW [REGEX...]",
            "       versus compare --base BRANCH [REGEX...]",
            "       versus compare --save NAME [NEW] [REGEX...]",
            "       versus compare --baseline NAME [NEW] [REGEX...]",
            "       versus run [NEW] [REGEX...]                 measure one build",
            "       versus flame OLD NEW [REGEX...]             draw differential flame graphs",
            "       versus bisect GOOD BAD BENCHMARK            find the commit that made it slower",
            "       versus history [--help]                     show the results of each commit",
            "       versus report [--help] FILE...              show result files of JMH and HdrHistogram"
        },
        description = {
            "",
            "Is the new build slower? Versus runs the JMH benchmarks of both builds in turns and compares their times.",
            "",
            "OLD and NEW are jars, branches or commits. '.' is this work tree, the default for NEW.",
            "",
            "Without a REGEX, Versus measures the benchmarks that run changed code.",
            "",
            "REGEX selects benchmarks as in JMH. A benchmark's name, such as Parser.parse, selects only that"
                    + " benchmark. Append {size=64} to the name to use only one value of a parameter."
                    + " Append @sample to compare percentiles as well.",
            ""
        },
        footer = {
            "",
            "Exit codes: 0 not slower; 1 REGRESSED; 2 cannot tell; 3 invalid comparison; 64 wrong command line.",
            "bisect exits with 1 if it found the commit, and with 2 otherwise."
        },
        mixinStandardHelpOptions = true,
        sortOptions = false)
public final class CompareVerb implements Callable<Integer> {
    private static final String NO_PROJECT =
            "this folder has no Maven or Gradle project; name a jar with benchmarks, or use --build and --jar";

    private final Path root;
    private @Nullable Recipe recipe;

    @Parameters(paramLabel = "FILE", arity = "0..*", hidden = true)
    private List<String> words = new ArrayList<>();

    @Mixin
    private CompareOptions options = new CompareOptions();

    /**
     * Creates the command for the project in a directory.
     *
     * @param recipe builds the project; if null, the options and the project's files decide
     */
    public CompareVerb(final Path root, final @Nullable Recipe recipe) {
        this.root = root;
        this.recipe = recipe;
    }

    /**
     * Makes the reports name Maven's properties instead of flags.
     *
     * @param configured the flags that come from the POM, and not from the command line
     */
    public CompareVerb forMaven(final Set<String> configured) {
        options.configured = configured;
        options.isMaven = true;
        return this;
    }

    /**
     * Runs a command line.
     *
     * @throws IllegalArgumentException if the command line is wrong
     */
    public Standing run(final String... arguments) throws IOException, InterruptedException {
        try {
            new CommandLine(this).setExpandAtFiles(false).parseArgs(arguments);
        } catch (final CommandLine.ParameterException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
        return execute();
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        return execute().exitCode();
    }

    private Standing execute() throws IOException, InterruptedException {
        options.check();
        final ProfileEvent event = ProfileEvent.parse(options.event);
        final String verb = takeVerb();
        options.checkFor(verb);
        if (verb.equals("compare")
                && options.build == null
                && words.size() >= 2
                && isResult(words.get(0))
                && isResult(words.get(1))) {
            CompareOptions.require(
                    words.size() == 2,
                    "result files cannot be filtered; they are compared as a whole: unexpected="
                            + String.join(" ", words.subList(2, words.size())));
            options.ignoreAll("result files are only shown");
            System.out.print(ScoreComparison.read(Path.of(words.get(0)), Path.of(words.get(1)))
                    .render());
            return Standing.PASS;
        }
        if (recipe == null) {
            recipe = findRecipe();
        }
        CompareOptions.require(
                recipe != null || !verb.equals("bisect"),
                "bisect needs --build and --jar, or a Maven or Gradle project");
        final List<String> builds = takeBuilds(verb.equals("run"));
        checkBuilds(verb, builds);
        final Workplace place = Workplace.at(root.resolve(options.output));
        final BuildComparison comparison = new BuildComparison(root, place, options);
        if (verb.equals("bisect")) {
            return comparison.bisect(builder(place), builds.get(0), builds.get(1));
        }
        final BuildStore store = place.builds();
        final String here = ".now-" + ProcessHandle.current().pid();
        final String there = ".then-" + ProcessHandle.current().pid();
        try {
            final List<String> remarks = new ArrayList<>();
            final Pending older =
                    options.lists && !options.wanted.isEmpty() ? null : older(place, there, builds, remarks);
            // The new build comes first, because it may download snapshots that the old one must use, too.
            final Build now = keep(place, here, builds.get(builds.size() - 1));
            final Build then = older == null ? null : older.build();
            Standing standing = Standing.PASS;
            if (then == null) {
                final Standing measured = comparison.alone(now);
                // A build is a baseline even if one of its benchmarks fails.
                standing = options.save == null ? measured : Standing.PASS;
            } else if (verb.equals("flame") && !options.lists) {
                comparison.flames(then, now, remarks, event);
            } else {
                standing = comparison.compare(then, now, remarks);
            }
            if (options.save != null) {
                store.save(options.save, now);
                System.out.println("kept as " + options.save + "; to compare with this build, use "
                        + (options.isMaven ? "-Dbaseline=" : "--baseline ") + options.save);
            }
            return standing;
        } finally {
            store.remove(here);
            store.remove(there);
        }
    }

    /** Returns the verb. A comparison that names benchmarks but no build is a run of this work tree, as in Maven. */
    private String takeVerb() {
        final String verb =
                !words.isEmpty() && words.get(0).matches("compare|run|flame|bisect") ? words.remove(0) : "compare";
        final boolean hasOlder = options.base != null || options.baseline != null;
        if (verb.equals("run")
                || (verb.equals("compare") && !hasOlder && words.isEmpty() && !options.wanted.isEmpty())) {
            options.checkAlone();
            return "run";
        }
        return verb;
    }

    private void checkBuilds(final String verb, final List<String> builds) {
        if (builds.size() == 1 && options.baseline == null && !options.lists && !verb.equals("run")) {
            CompareOptions.require(verb.equals("compare"), verb + " needs two builds");
            options.checkAlone();
        }
        if (builds.stream().allMatch(this::isJar)) {
            options.ignore(List.of("--build-arg"), "jars are not built");
        }
    }

    private static boolean isResult(final String word) throws IOException {
        return word.endsWith(".json")
                || (!word.endsWith(".jar") && new File(word).isFile() && ResultFile.isText(Path.of(word)));
    }

    private @Nullable Recipe findRecipe() {
        if (options.build != null) {
            return Recipe.ofJar(OperatingSystem.CURRENT.shell(options.build), String.valueOf(options.builtJar));
        }
        return Recipe.ofProject(root, options.buildArguments, Main.version()).orElse(null);
    }

    /** Returns the words that name builds, the new build last. The other words name benchmarks. */
    private List<String> takeBuilds(final boolean isAlone) {
        final List<String> builds =
                new ArrayList<>(Stream.ofNullable(options.base).toList());
        final int given = builds.size();
        final boolean needsTwo =
                !isAlone && options.base == null && options.baseline == null && options.save == null && !options.lists;
        for (final String word : words) {
            if (builds.size() == (options.baseline == null && !isAlone ? 2 : 1)
                    || !(needsTwo || isJar(word) || isRevision(word) || (recipe == null && builds.isEmpty()))) {
                break;
            }
            CompareOptions.require(
                    new File(word).isFile() || (recipe != null && !isJar(word)), "no such file: " + word);
            builds.add(word);
        }
        CompareOptions.require(
                !needsTwo || builds.size() == 2,
                options.isMaven
                        ? "nothing to do: compare with --base=main or --baseline=NAME, keep this build with --save=NAME, or measure it with --benchmarks=REGEX"
                        : "name two jars with benchmarks, the old one first, or use --base, --baseline or --save; versus run measures one build");
        options.wanted.addAll(words.subList(builds.size() - given, words.size()));
        if (builds.size() == given) {
            CompareOptions.require(recipe != null, NO_PROJECT);
            builds.add(Commits.HERE);
        }
        return builds;
    }

    /** With {@code --base}, the new build is this work tree, even if a benchmark has the name of a branch. */
    private boolean isRevision(final String word) {
        return recipe != null && (options.base == null ? new Commits(root).has(word) : word.equals(Commits.HERE));
    }

    private boolean isJar(final String word) {
        return options.build == null
                && !options.isMaven
                && !word.equals(options.base)
                && (word.endsWith(".jar") || new File(word).isFile());
    }

    /** A build whose name was checked. */
    @FunctionalInterface
    private interface Pending {
        Build build() throws IOException, InterruptedException;
    }

    private @Nullable Pending older(
            final Workplace place, final String name, final List<String> builds, final List<String> remarks)
            throws IOException {
        if (options.baseline != null) {
            final String names = String.join(" or ", place.builds().names());
            final Build kept = place.builds()
                    .find(options.baseline)
                    .orElseThrow(
                            () -> new IllegalArgumentException("--baseline: no build was kept under this name: found="
                                    + options.baseline + ", expected=" + names + "; keep a build with --save"));
            return () -> kept;
        }
        if (builds.size() == 1) {
            return null;
        }
        if (builds.get(0).equals(Commits.HERE) || builds.stream().anyMatch(this::isJar)) {
            return () -> keep(place, name, builds.get(0));
        }
        final Commits.Base base = new Commits(root).base(builds.get(0), builds.get(1));
        remarks.addAll(base.remarks());
        return () -> builder(place).commit(base);
    }

    private Build keep(final Workplace place, final String name, final String word)
            throws IOException, InterruptedException {
        if (isJar(word)) {
            return place.builds().keep(name, List.of(Path.of(word)), word, Environment.UNKNOWN, true);
        }
        if (!word.equals(Commits.HERE)) {
            return builder(place).commit(word);
        }
        return options.save == null ? builder(place).here(name) : builder(place).hereToSave(name);
    }

    private ProjectBuilder builder(final Workplace place) {
        if (recipe == null) {
            throw new IllegalArgumentException(NO_PROJECT);
        }
        return place.builder(root, recipe, (options.lists ? System.err : System.out)::println);
    }
}
