/** Reads two JSON result files of JMH, and shows their scores side by side. */
@NullMarked
package io.balsa.compare.scores;

import org.jspecify.annotations.NullMarked;
