/**
 * Compares the speed of the log with that of minimal loops. Such a loop does only the unavoidable work on the device or in memory.
 *
 * <p>The speed of a disk changes from hour to hour. The speed of a virtual machine changes from second to second. Even in the page cache,
 * one file can be faster to read than another. So the log and the loop take turns in one process, on the same disk, and read the same
 * bytes. Only the ratio of their times is meaningful.
 */
@NullMarked
package io.balsa.bench.log;

import org.jspecify.annotations.NullMarked;
