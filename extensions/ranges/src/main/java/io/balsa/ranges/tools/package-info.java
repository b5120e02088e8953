/** The command line of the store, {@code scripts/ranges}. Only this package uses {@code io.balsa.tools}, picocli and Jackson. */
@NullMarked
package io.balsa.ranges.tools;

import org.jspecify.annotations.NullMarked;
