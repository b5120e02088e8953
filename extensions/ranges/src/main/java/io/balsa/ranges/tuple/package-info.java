/**
 * The encoding of {@link io.balsa.ranges.Keys}. Each part begins with a code.
 *
 * <pre>
 *   00         null; 00 FF inside a list
 *   01, 02     bytes, or a string in UTF-8. Each 00 is followed by FF, and a single 00 ends it
 *   05         a list of parts, which 00 ends
 *   0C to 1C   a whole number, big-endian. The code is 14 plus its length, or 14 minus its length for a negative one, whose bits are inverted
 *   0B, 1D     a negative or positive number of 9 to 255 bytes. Its length follows the code, also inverted for a negative one
 *   20, 21     a float or a double, with the sign bit inverted, and all other bits too if it is negative
 *   26, 27     false, true
 *   30         a UUID
 * </pre>
 */
@NullMarked
package io.balsa.ranges.tuple;

import org.jspecify.annotations.NullMarked;
