/**
 * Describes where a result was measured: machine, kernel, file system, JVM and commit. This information shows whether two results are
 * comparable.
 */
@NullMarked
package io.balsa.compare.environment;

import org.jspecify.annotations.NullMarked;
