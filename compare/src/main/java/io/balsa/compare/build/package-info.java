/**
 * Builds projects, keeps copies of the builds, and checks that the forks run them.
 *
 * <ol>
 *   <li>{@link io.balsa.compare.build.ProjectBuilder} runs a {@link io.balsa.compare.build.Recipe} in a clean copy of the sources.
 *   <li>{@link io.balsa.compare.build.BuildStore} keeps the class paths, and the classes as the compiler wrote them.
 *   <li>{@link io.balsa.compare.build.ChangedCode} finds what differs between two kept builds.
 *   <li>{@link io.balsa.compare.build.ClassReport} compares that with the classes that each fork has loaded.
 * </ol>
 */
@NullMarked
package io.balsa.compare.build;

import org.jspecify.annotations.NullMarked;
