/** Saves records as JSON files, and creates their directories. Later versions of this program can still read the files. */
@NullMarked
package io.balsa.compare.result;

import org.jspecify.annotations.NullMarked;
