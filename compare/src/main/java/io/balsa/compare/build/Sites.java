package io.balsa.compare.build;

import io.balsa.compare.fork.Arm;
import io.balsa.compare.fork.BenchmarkModule;
import io.balsa.compare.fork.Site;
import io.balsa.compare.platform.FileTree;
import io.balsa.compare.platform.Heartbeat;
import io.balsa.compare.platform.OperatingSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/**
 * Gives each arm a folder that looks like the work tree after a build of that arm. It has the arm's own sources and generated files. It also has
 * the untracked files of the work tree, so all arms see the same downloaded data. Links lead to the neighbours of the repository.
 */
public final class Sites {
    /** The files of a larger untracked folder are linked, because two copies could fill the disk. */
    private static final long MOST_COPIED_BYTES = 256 << 20;

    /** A relative path may leave the repository by this many levels. */
    private static final int LEVELS = 2;

    private final Path top;
    private final Path start;
    private final Path workplace;
    private final Path scratch;

    /**
     * Prepares the sites of one run.
     *
     * @param root the folder in which the user has started the run
     * @param scratch the sites are created here, within the workplace
     */
    public Sites(final Path root, final Workplace place, final Path scratch) throws IOException {
        top = new Commits(root).sources().toRealPath();
        start = top.relativize(root.toRealPath());
        workplace = place.folder().toRealPath();
        this.scratch = scratch.toRealPath();
    }

    /** Places the new build. */
    public Arm ofNew(final Arm arm) throws IOException, InterruptedException {
        return place(arm, BuildStore.tree(arm.jar()).stream().toList(), UnaryOperator.identity());
    }

    /**
     * Places the old build. A plain jar and a build of an earlier release do not say how their project runs JMH. They get the files of the new
     * build, and the settings that they lack.
     *
     * @param arm runs the old build, perhaps with the new benchmarks; it then also gets their new files
     * @param remarks receives the names of those settings, and of the files that may be meant as a change
     */
    public Arm ofOld(final Arm arm, final Build then, final Build now, final List<String> remarks)
            throws IOException, InterruptedException {
        final List<BuiltTree> trees =
                new ArrayList<>(BuildStore.tree(then.jar()).stream().toList());
        if (trees.isEmpty() || !arm.jar().equals(then.jar())) {
            BuildStore.tree(now.jar()).ifPresent(trees::add);
        }
        final List<BenchmarkModule> newer = BenchmarkModule.of(now.jar()).stream()
                .filter(BenchmarkModule::hasBenchmarks)
                .toList();
        final Set<String> lent = new TreeSet<>();
        final Arm placed = place(
                arm,
                trees,
                module -> newer.stream()
                        .filter(other -> !module.has(BenchmarkModule.FOLDER))
                        .filter(other ->
                                newer.size() == 1 || other.values("name").equals(module.values("name")))
                        .findFirst()
                        .map(other -> completed(module, other, lent))
                        .orElse(module));
        lent.removeAll(List.of("name", "ignored", BenchmarkModule.FOLDER));
        if (!lent.isEmpty()) {
            remarks.add("both builds got these settings of the new build, because the old one has not recorded them: "
                    + String.join(", ", lent));
        }
        final List<String> shared = trees.isEmpty() ? List.of() : SourceFiles.newData(top);
        ClassReport.add(
                remarks,
                "both builds got these untracked files; to measure them as a change, add them to git: ",
                shared);
        return placed;
    }

    private static BenchmarkModule completed(
            final BenchmarkModule old, final BenchmarkModule young, final Set<String> lent) {
        // Earlier releases put the folder of Maven's tests before the jar of a module, even if the benchmarks were in
        // that jar.
        final Path first = old.classPath().get(0);
        final boolean hasTests = Files.isDirectory(first)
                && first.resolve("META-INF/BenchmarkList").toFile().length() == 0
                && young.has(BenchmarkModule.FOLDER)
                && Files.isRegularFile(young.classPath().get(0));
        BenchmarkModule module = new BenchmarkModule(
                old.classPath().stream().skip(hasTests ? 1 : 0).toList(), old.options());
        for (final String name : young.optionNames()) {
            if (!old.has(name)) {
                module = module.with(name, young.values(name));
                lent.add(name);
            }
        }
        return module;
    }

    private Arm place(final Arm arm, final List<BuiltTree> trees, final UnaryOperator<BenchmarkModule> completion)
            throws IOException, InterruptedException {
        final Path root = trees.isEmpty()
                ? top
                : Heartbeat.during(
                        System.out::println,
                        () -> "copying the files of " + arm.label(),
                        () -> create(scratch.resolve(arm.name()), trees));
        final Map<BenchmarkModule, BenchmarkModule> modules = new HashMap<>();
        for (final BenchmarkModule module : BenchmarkModule.of(arm.jar())) {
            if (module.hasBenchmarks()) {
                final BenchmarkModule whole = completion.apply(module);
                final String name = whole.values(BenchmarkModule.FOLDER).stream()
                        .findFirst()
                        .orElse(start.toString());
                final Path folder = Files.createDirectories(root.resolve(name));
                if (!trees.isEmpty()) {
                    linkStart(Files.createDirectories(root.resolve(start)), folder.toRealPath());
                }
                modules.put(module, whole.replacing(top, root).with(BenchmarkModule.FOLDER, List.of(name)));
            }
        }
        return arm.at(new Site(root, modules));
    }

    private Path create(final Path parent, final List<BuiltTree> trees) throws IOException {
        final Path root = parent.resolve(
                top.getNameCount() == 0
                        ? Path.of("root")
                        : top.subpath(Math.max(0, top.getNameCount() - LEVELS), top.getNameCount()));
        for (final BuiltTree tree : trees) {
            FileTree.fill(tree.folder(), root);
        }
        for (final Path path : SourceFiles.untracked(top, root)) {
            add(path, root.resolve(top.relativize(path)));
        }
        for (int level = 1; above(root, level).startsWith(parent); level++) {
            linkEntries(above(top, level), above(root, level));
        }
        final Path origin = trees.get(0).origin();
        if (origin.toFile().getCanonicalFile().toPath().startsWith(workplace) && Files.notExists(origin)) {
            OperatingSystem.CURRENT.delete(origin); // The link of an earlier run.
            link(origin, root);
            origin.toFile().deleteOnExit();
        }
        FileTree.deleteOnExit(parent);
        return root;
    }

    /** The caches of tools have too many files for a copy. */
    private void add(final Path path, final Path copy) throws IOException {
        if (path.equals(workplace) || path.endsWith(Workplace.NAME)) {
            return;
        }
        if (workplace.startsWith(path)) {
            for (final Path entry : FileTree.list(path)) {
                add(entry, copy.resolve(entry.getFileName()));
            }
        } else if (path.getFileName().toString().matches("\\..*|node_modules|venv")) {
            link(copy, path);
        } else if (FileTree.size(path) > MOST_COPIED_BYTES) {
            FileTree.fill(path, copy, 0);
        } else {
            FileTree.fill(path, copy);
        }
    }

    /**
     * Some projects start the jar of a module from their root, and their paths begin there. So a path that the module's folder lacks leads to
     * the same file as from the folder in which the user has started.
     */
    private void linkStart(final Path started, final Path folder) throws IOException {
        if (!started.equals(folder) && folder.startsWith(scratch)) {
            for (int level = 0; level <= LEVELS && !above(started, level).equals(scratch); level++) {
                merge(above(started, level), above(folder, level));
            }
        }
    }

    /** Enters no link, so nothing is added to a folder of the user. A folder that has only files is data, which a benchmark may list. */
    private static void merge(final Path from, final Path to) throws IOException {
        for (final Path entry : FileTree.list(from)) {
            final Path own = to.resolve(entry.getFileName());
            if (!FileTree.isFolder(own)) {
                link(own, entry);
            } else if (Files.isDirectory(entry)
                    && !own.startsWith(entry)
                    && FileTree.list(own).stream().anyMatch(FileTree::isFolder)) {
                merge(entry, own);
            }
        }
    }

    private static Path above(final Path folder, final int levels) {
        return folder.resolve("../".repeat(levels)).normalize();
    }

    private static void linkEntries(final Path from, final Path to) throws IOException {
        for (final Path entry : FileTree.list(from)) {
            link(to.resolve(entry.getFileName()), entry);
        }
    }

    private static void link(final Path link, final Path target) {
        try {
            Files.createSymbolicLink(link, target);
        } catch (final IOException | UnsupportedOperationException e) {
            // The name is taken, or this system allows no links. A benchmark that needs the file fails, and names it.
            return;
        }
    }
}
