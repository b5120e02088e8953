package io.balsa.compare.build;

import java.nio.file.Path;

/**
 * The sources of a build, with all files that the build has written.
 *
 * @param folder where they are now
 * @param origin where they were built; generated files may contain this path
 */
record BuiltTree(Path folder, Path origin) {}
