package io.balsa.etcd.flags;

import io.balsa.disk.PathText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The file system as etcd sees it. Chooses a data directory for the node on the volume that has etcd's data. */
final class EtcdPaths {
    private static final String BESIDE = "-balsa";
    private static final String INSIDE = "balsa";
    private static final String MEMBER = "member";

    /** @param source a path of the host, or else a description of the volume */
    private record Mount(Path target, String source, boolean isHostPath) {
        Path onHost(final Path path) {
            return Path.of(source).resolve(target.relativize(path));
        }
    }

    private final List<Mount> mounts = new ArrayList<>();
    private Path workingDirectory = Path.of("");
    private boolean isContainer;

    void workIn(final String directory) {
        workingDirectory = resolve(directory);
    }

    void enterContainer(final String directory) {
        isContainer = true;
        workIn(directory);
    }

    void mountHostPath(final String target, final Path source) {
        mounts.add(new Mount(resolve(target), source.normalize().toString(), true));
    }

    void mountVolume(final String target, final String description) {
        mounts.add(new Mount(resolve(target), description, false));
    }

    /** Adds Docker's {@code [SOURCE:]TARGET[:MODE]}. A relative source starts at {@code folder}. */
    void mount(final String text, final Path folder) {
        final int colon = text.lastIndexOf(":/");
        final String source = text.substring(0, Math.max(0, colon));
        final String target = text.substring(colon + 1).split(":", 2)[0];
        if (source.matches("[./].*")) {
            mountHostPath(target, folder.resolve(source));
        } else {
            mountVolume(target, source.isEmpty() ? "an anonymous volume" : "the volume " + source);
        }
    }

    /** Returns where this program finds a file that etcd reads. */
    Path onHost(final String file) {
        final Path path = resolve(file);
        return mountOf(path)
                .filter(Mount::isHostPath)
                .map(mount -> mount.onHost(path))
                .orElse(path);
    }

    /** Returns the node's data directory. It is beside etcd's directory, or inside if only that is on the same volume. */
    Path dataDirectory(final String ofEtcd, final Consumer<String> warnings) {
        return isContainer ? inContainer(ofEtcd, warnings) : onThisMachine(resolve(ofEtcd), warnings);
    }

    /** Returns a path of the container. A path of the host would lose the data if the node runs in a container, too. */
    private Path inContainer(final String written, final Consumer<String> warnings) {
        final Path etcd = resolve(written);
        mounts.stream()
                .filter(inner -> inner.target.startsWith(etcd.resolve(MEMBER)))
                .forEach(inner -> warnings.accept(ownVolume(inner.target)));
        final Mount mount = mountOf(etcd).orElse(null);
        if (mount == null) {
            warnings.accept("no volume holds etcd's directory " + written
                    + ", so its data ends with the container; put data.dir on a volume");
            return beside(Path.of(written));
        }
        final Path chosen = mount.target.equals(etcd) ? inside(etcd, warnings) : beside(etcd);
        if (!mount.isHostPath) {
            warnings.accept("data.dir is on " + mount.source + "; mount it at " + mount.target + " for the node, too");
        } else if (!mount.onHost(chosen).equals(chosen)) {
            warnings.accept(
                    "all paths are those of etcd's container; give the node the same volumes, or on the host set data.dir="
                            + mount.onHost(chosen));
        }
        return chosen;
    }

    private static Path onThisMachine(final Path etcd, final Consumer<String> warnings) {
        if (!etcd.isAbsolute()) {
            warnings.accept(
                    "data.dir is relative, like etcd's directory " + etcd + "; write a full path on etcd's volume");
            return beside(etcd);
        }
        try {
            final Path real = Files.isSymbolicLink(etcd) ? etcd.toRealPath() : etcd;
            final Path member = real.resolve(MEMBER);
            if (Files.exists(member) && !Files.getFileStore(member).equals(Files.getFileStore(real))) {
                warnings.accept(ownVolume(member));
            }
            final Path parent = real.getParent();
            return parent != null && Files.getFileStore(real).equals(Files.getFileStore(parent))
                    ? beside(real)
                    : inside(real, warnings);
        } catch (final IOException e) {
            warnings.accept("etcd's directory " + etcd + " is not visible here. If it is a mount point or a link,"
                    + " data.dir is on another volume; then set data.dir=" + etcd.resolve(INSIDE));
            return beside(etcd);
        }
    }

    private static String ownVolume(final Path folder) {
        return "etcd's folder " + folder
                + " has a volume of its own, and data.dir is not on it; choose the volume for data.dir";
    }

    private static Path beside(final Path etcd) {
        return Path.of(etcd + BESIDE);
    }

    private static Path inside(final Path etcd, final Consumer<String> warnings) {
        warnings.accept(
                "data.dir is inside etcd's directory, which is a mount point; to remove etcd's data later, delete only "
                        + etcd.resolve(MEMBER));
        return etcd.resolve(INSIDE);
    }

    private Path resolve(final String path) {
        return workingDirectory.resolve(PathText.parse(path)).normalize();
    }

    private Optional<Mount> mountOf(final Path path) {
        return mounts.stream()
                .filter(mount -> path.startsWith(mount.target))
                .max(Comparator.comparingInt(mount -> mount.target.getNameCount()));
    }
}
