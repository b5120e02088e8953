package io.balsa.kv.tools.nodes;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Passes the class archive of this process on to the nodes that it starts; see {@code scripts/cache}.
 *
 * <p>The archive is valid only for the copy of the jar beside it. So that copy must be first on the class path.
 */
final class ClassArchive {
    /** These flags choose another archive, or make this one unusable. */
    private static final Pattern CONFLICT =
            Pattern.compile("Archive|AOT|-Xshare:[od]|UseZGC|-UseCompressed|CompactObject");

    private static final @Nullable String FOLDER = System.getProperty("balsa.classes");

    private ClassArchive() {}

    /** Returns the class path of this process, without the archive's copy of the jar. */
    static String ownClassPath() {
        final String classPath = System.getProperty("java.class.path");
        return FOLDER == null ? classPath : classPath.substring(classPath.indexOf(File.pathSeparator) + 1);
    }

    /** Returns the arguments that give the class path and the archive to a JVM with these flags. */
    static List<String> arguments(final String classPath, final List<String> flags) {
        if (FOLDER == null || flags.stream().anyMatch(CONFLICT.asPredicate())) {
            return List.of("-cp", classPath);
        }
        return List.of(
                "-XX:SharedArchiveFile=" + Path.of(FOLDER, "classes.jsa"),
                "-Xlog:cds*=off,aot*=off",
                "-cp",
                Path.of(FOLDER, "balsa.jar") + File.pathSeparator + classPath);
    }
}
