/** The bytes of the log's files: segments, their manifest, and files with two slots. */
@NullMarked
package io.balsa.log.format;

import org.jspecify.annotations.NullMarked;
