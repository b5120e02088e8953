/** Measures the start of a cluster, its restart and a command-line call, through the scripts that users run. */
@NullMarked
package io.balsa.bench.start;

import org.jspecify.annotations.NullMarked;
