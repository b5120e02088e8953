/**
 * The register: the one group that decides every commit. Its state is in memory, and holds no values.
 *
 * <pre>
 *   Outcomes    the version, and the record of each commit whose locks may still exist
 *   Horizon     which old versions are still read
 *   Directory   the group of each key, and the open splits and merges
 * </pre>
 */
@NullMarked
package io.balsa.ranges.register;

import org.jspecify.annotations.NullMarked;
