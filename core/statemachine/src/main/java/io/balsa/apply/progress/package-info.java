/** The one record of a replica that all parts of {@code io.balsa.apply} share: its position, its owner, and its open work. */
@NullMarked
package io.balsa.apply.progress;

import org.jspecify.annotations.NullMarked;
