/**
 * Replays conformance files: scripts of directives with the answers of a correct consensus core.
 *
 * <p>The files are outside the project; {@link io.balsa.consensus.datadriven.ConformanceFolder} finds them. A case is a line with a
 * directive and its arguments, lines of input, a line {@code ----}, and the expected answer up to a blank line.
 */
@NullMarked
package io.balsa.consensus.datadriven;

import org.jspecify.annotations.NullMarked;
