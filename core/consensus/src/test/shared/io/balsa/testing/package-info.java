/** Helpers for the tests of several packages. */
@NullMarked
package io.balsa.testing;

import org.jspecify.annotations.NullMarked;
