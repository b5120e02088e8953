/** The data directory as a whole: it is opened, inspected and repaired here. */
@NullMarked
package io.balsa.log.directory;

import org.jspecify.annotations.NullMarked;
