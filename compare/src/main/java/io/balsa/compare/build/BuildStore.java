package io.balsa.compare.build;

import io.balsa.compare.fork.BenchmarkModule;
import io.balsa.compare.platform.FileTree;
import io.balsa.compare.platform.OperatingSystem;
import java.io.File;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/**
 * Stores builds by name.
 *
 * <pre>
 *   NAME.jar             the manifest contains the class path, the label and the commit; an entry lists the modules
 *   NAME-TIME/0, 1, ...  copies of what may change: class directories, and jars that Maven did not download as releases
 *   NAME-TIME/traces     which methods each benchmark calls; written again if missing
 *   NAME-TIME/tree       the {@link BuiltTree}, unless the build is a plain jar
 * </pre>
 */
public final class BuildStore {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]*");
    private static final Attributes.Name LABEL = new Attributes.Name("Versus-Label");
    private static final Attributes.Name COMMIT = new Attributes.Name("Versus-Commit");
    private static final Attributes.Name DIRTY = new Attributes.Name("Versus-Dirty");
    private static final Attributes.Name COPIES = new Attributes.Name("Versus-Copies");
    private static final Attributes.Name ORIGINS = new Attributes.Name("Versus-Origins");
    private static final Attributes.Name BUILT_IN = new Attributes.Name("Versus-Built-In");
    private static final String TREE = "tree";
    private static final String OF_COMMIT = "[0-9a-f]{40,64}(-[0-9a-f]+)?";

    private final Path folder;

    /** Creates a store. The folder is created when the first build is stored. */
    public BuildStore(final Path folder) {
        this.folder = folder;
    }

    /** Returns whether a user may choose this name for a build. */
    public static boolean isName(final String text) {
        return NAME.matcher(text).matches();
    }

    /**
     * Stores a build and replaces an earlier one with the same name. A name that starts with a dot is for internal use: a build with that name
     * is deleted when this process ends, even after Ctrl-C.
     *
     * @param classPath directories and jars, in order
     * @throws IOException if an entry does not exist or a file cannot be written
     */
    public Build keep(
            final String name, final List<Path> classPath, final String label, final String commit, final boolean dirty)
            throws IOException {
        return keepModules(name, List.of(new BenchmarkModule(classPath, List.of())), label, commit, dirty);
    }

    /** Works as {@link #keep}, for a build with one class path per module. */
    public Build keepModules(
            final String name,
            final List<BenchmarkModule> modules,
            final String label,
            final String commit,
            final boolean dirty)
            throws IOException {
        return keepModules(name, modules, null, label, commit, dirty);
    }

    /** Keeps a copy of a build under a name that the user has chosen. */
    public void save(final String name, final Build build) throws IOException {
        keepModules(
                name,
                BenchmarkModule.of(build.jar()),
                tree(build.jar()).orElse(null),
                name,
                build.commit(),
                build.dirty());
    }

    Build keepModules(
            final String name,
            final List<BenchmarkModule> modules,
            final @Nullable BuiltTree tree,
            final String label,
            final String commit,
            final boolean dirty)
            throws IOException {
        final Path copies = Files.createDirectories(folder.resolve(name + "-" + System.nanoTime()));
        final List<String> entries = new ArrayList<>();
        final Map<Path, Path> places = new LinkedHashMap<>();
        final StringBuilder text = new StringBuilder();
        final Path unpacked = copies.toAbsolutePath().normalize().resolve("unpacked");
        final List<BenchmarkModule> whole = NestedJars.unpack(modules, unpacked);
        for (final BenchmarkModule module : whole) {
            final List<Path> classPath = complete(module.classPath());
            for (final Path element : classPath) {
                if (places.containsKey(element)) {
                    continue;
                }
                if (isRelease(element)) {
                    places.put(element, element);
                    entries.add(element.toUri().toString());
                } else {
                    final String copy = copies.getFileName() + "/" + entries.size();
                    copy(element, folder.resolve(copy));
                    places.put(element, Path.of(copy));
                    entries.add(copy + (Files.isDirectory(element) ? "/" : ""));
                }
            }
            text.append(new BenchmarkModule(classPath.stream().map(places::get).toList(), module.options()).text());
        }
        final Manifest manifest = new Manifest();
        final Attributes attributes = manifest.getMainAttributes();
        attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        attributes.put(Attributes.Name.CLASS_PATH, String.join(" ", entries));
        attributes.put(
                ORIGINS,
                places.keySet().stream()
                        .map(origin -> origin.toUri().toString())
                        .collect(Collectors.joining(" ")));
        attributes.put(LABEL, label);
        attributes.put(COMMIT, commit);
        attributes.put(DIRTY, Boolean.toString(dirty));
        attributes.put(COPIES, copies.getFileName().toString());
        attributes.put(BuildDigest.NAME, BuildDigest.of(whole));
        FileTree.delete(unpacked);
        if (tree != null) {
            FileTree.fill(tree.folder(), copies.resolve(TREE));
            attributes.put(BUILT_IN, tree.origin().toUri().toString());
        }
        publish(name, copies, manifest, text.toString());
        return new Build(jarOf(name), label, commit, dirty);
    }

    private void publish(final String name, final Path copies, final Manifest manifest, final String modules)
            throws IOException {
        final Path unfinished = folder.resolve(copies.getFileName() + ".tmp");
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(unfinished), manifest)) {
            jar.putNextEntry(new JarEntry(BenchmarkModule.ENTRY));
            jar.write(modules.getBytes(StandardCharsets.UTF_8));
        }
        final Path earlier = copiesOf(name);
        Files.move(unfinished, jarOf(name), StandardCopyOption.ATOMIC_MOVE);
        if (name.startsWith(".")) {
            jarOf(name).toFile().deleteOnExit();
            FileTree.deleteOnExit(copies);
        }
        if (earlier != null) {
            FileTree.delete(earlier);
        }
    }

    /** Returns the tree of a kept build, if it has one. */
    static Optional<BuiltTree> tree(final Path jar) throws IOException {
        final Attributes attributes = attributes(jar);
        return Optional.ofNullable(attributes.getValue(BUILT_IN))
                .map(origin -> new BuiltTree(
                        jar.resolveSibling(attributes.getValue(COPIES)).resolve(TREE), Path.of(URI.create(origin))));
    }

    /** Returns the build with this name, if there is one. */
    public Optional<Build> find(final String name) throws IOException {
        if (!Files.isRegularFile(jarOf(name))) {
            return Optional.empty();
        }
        final Attributes attributes = attributes(jarOf(name));
        return Optional.of(new Build(
                jarOf(name),
                attributes.getValue(LABEL),
                attributes.getValue(COMMIT),
                Boolean.parseBoolean(attributes.getValue(DIRTY))));
    }

    /** Returns a build and marks it as used; empty if a dependency has changed or is gone, such as a snapshot in Maven's repository. */
    Optional<Build> reuse(final String name) throws IOException {
        final Path jar = jarOf(name);
        final Map<Path, String> origins = origins(jar);
        if (origins.isEmpty()) {
            return Optional.empty();
        }
        for (final Map.Entry<Path, String> copy : origins.entrySet()) {
            final Path kept = copy.getKey();
            final Path origin = Path.of(copy.getValue());
            if (Files.notExists(kept) || (Files.isRegularFile(origin) && Files.mismatch(origin, kept) >= 0)) {
                return Optional.empty();
            }
        }
        Files.setLastModifiedTime(jar, FileTime.from(Instant.now()));
        return find(name);
    }

    /** Returns for each copy in a kept build the path from which it was copied. */
    static Map<Path, String> origins(final Path jar) throws IOException {
        final Map<Path, String> origins = new LinkedHashMap<>();
        final Attributes attributes = Files.isRegularFile(jar) ? attributes(jar) : new Attributes();
        if (attributes.containsKey(ORIGINS)) {
            final String[] from = attributes.getValue(ORIGINS).split(" ", -1);
            final String[] to = attributes.getValue(Attributes.Name.CLASS_PATH).split(" ", -1);
            final URI home = jar.toRealPath().toUri();
            for (int i = 0; i < from.length; i++) {
                origins.put(
                        Path.of(home.resolve(to[i])),
                        Path.of(home.resolve(from[i])).toString());
            }
        }
        return origins;
    }

    /** Deletes the builds of commits, except the most recently used ones that fit into both limits. The latest one always stays. */
    void limitCommits(final int most, final long mostBytes) throws IOException {
        int count = 0;
        long bytes = 0;
        for (final String name : allNames().stream()
                .filter(one -> one.matches(OF_COMMIT))
                .sorted(Comparator.comparingLong(one -> -jarOf(one).toFile().lastModified()))
                .toList()) {
            // A user may save a build under the hash of a commit. Its label is then its name.
            if (find(name).filter(build -> !name.equals(build.label())).isPresent()) {
                final Path copies = copiesOf(name);
                count++;
                bytes += copies == null ? 0 : FileTree.size(copies);
                if (count > most || (count > 1 && bytes > mostBytes)) {
                    remove(name);
                }
            }
        }
    }

    /** Returns the original jar of a build that consists of one jar. Unlike {@link Build#jar}, it can be copied elsewhere. */
    public static Path onlyJar(final Build build) throws IOException {
        final String copies = attributes(build.jar()).getValue(COPIES);
        // Earlier versions stored such a jar directly under the name of the build.
        return copies == null ? build.jar() : build.jar().resolveSibling(copies).resolve("0");
    }

    /** Returns the folder that lives as long as a kept build, for its {@link Build#jar} or its {@link #onlyJar}; empty for any other jar. */
    public static Optional<Path> folderOf(final Path jar) throws IOException {
        final Optional<Path> copies = jar.endsWith("0")
                ? Optional.ofNullable(jar.getParent())
                : Optional.ofNullable(Files.isRegularFile(jar) ? attributes(jar).getValue(COPIES) : null)
                        .map(jar::resolveSibling);
        return copies.filter(folder -> !folder.toFile().getName().startsWith("."));
    }

    /** Returns the names of all builds that were named by a user. */
    public List<String> names() throws IOException {
        return allNames().stream()
                .filter(name -> !name.startsWith(".") && !name.matches(OF_COMMIT))
                .toList();
    }

    private List<String> allNames() throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(file -> file.endsWith(".jar"))
                    .map(file -> file.substring(0, file.length() - ".jar".length()))
                    .sorted()
                    .toList();
        }
    }

    /** Deletes a build, if it exists. */
    public void remove(final String name) throws IOException {
        final Path copies = copiesOf(name);
        OperatingSystem.CURRENT.delete(jarOf(name));
        if (copies != null) {
            FileTree.delete(copies);
        }
    }

    private Path jarOf(final String name) {
        return folder.resolve(name + ".jar");
    }

    private @Nullable Path copiesOf(final String name) throws IOException {
        final String copies =
                Files.isRegularFile(jarOf(name)) ? attributes(jarOf(name)).getValue(COPIES) : null;
        return copies == null ? null : folder.resolve(copies);
    }

    static Attributes attributes(final Path jar) throws IOException {
        try (JarFile file = new JarFile(jar.toFile())) {
            final Manifest manifest = file.getManifest();
            return manifest == null ? new Attributes() : manifest.getMainAttributes();
        } catch (final ZipException e) {
            throw new IOException("not a jar: file=" + jar + ", problem=" + e.getMessage(), e);
        }
    }

    /**
     * Returns the class path, plus the jars that are listed in the manifests of its jars. A manifest uses relative paths, so a jar that is
     * copied to another folder would no longer find those jars.
     */
    static List<Path> complete(final List<Path> classPath) throws IOException {
        final List<Path> all = new ArrayList<>();
        for (final Path element : classPath) {
            final Path real = element.toAbsolutePath().normalize();
            if (Files.isDirectory(real)) {
                all.add(real);
            } else if (Files.isRegularFile(real)) {
                all.add(real);
                final String more = attributes(real).getValue(Attributes.Name.CLASS_PATH);
                if (more != null) {
                    Stream.of(more.strip().split("\\s+", -1))
                            .filter(entry -> !entry.isEmpty())
                            .map(entry -> Path.of(real.toUri().resolve(entry)))
                            .filter(Files::exists)
                            .forEach(all::add);
                }
            }
        }
        if (all.isEmpty()) {
            throw new IOException("no such build: missing="
                    + String.join(
                            File.pathSeparator,
                            classPath.stream().map(Path::toString).toList()));
        }
        return all;
    }

    /**
     * Returns whether a jar is a release that Maven has downloaded. Such a jar never changes, so it needs no copy. A jar that
     * {@code mvn install} wrote can change, even if it has a release version.
     */
    static boolean isRelease(final Path jar) throws IOException {
        // This file has the line "NAME>REPOSITORY=" for a downloaded jar, and "NAME>=" for a jar from mvn install.
        final Path origins = jar.resolveSibling("_remote.repositories");
        if (!Files.exists(origins) || jar.toString().contains("SNAPSHOT")) {
            return false;
        }
        final Properties names = new Properties();
        try (Reader reader = Files.newBufferedReader(origins)) {
            names.load(reader);
        }
        return !names.containsKey(jar.getFileName() + ">");
    }

    private static void copy(final Path from, final Path to) throws IOException {
        final List<Path> paths;
        try (Stream<Path> walk = Files.walk(from)) {
            paths = walk.toList();
        } catch (final UncheckedIOException e) {
            throw new IOException("the build changed while it was copied: " + e.getMessage(), e);
        }
        for (final Path path : paths) {
            Files.copy(path, to.resolve(from.relativize(path).toString()), StandardCopyOption.COPY_ATTRIBUTES);
        }
    }
}
