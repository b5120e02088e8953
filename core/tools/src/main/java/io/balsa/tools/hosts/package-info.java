/** The commands of {@code scripts/cluster} for hosts with many groups, and their tables. */
@NullMarked
package io.balsa.tools.hosts;

import org.jspecify.annotations.NullMarked;
