/** Measures how the cost of each request to the key-value store depends on the number of keys. */
@NullMarked
package io.balsa.bench.store;

import org.jspecify.annotations.NullMarked;
