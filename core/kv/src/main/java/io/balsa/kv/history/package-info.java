/** The limits for the history of the key-value store. The client and the store both use them. */
@NullMarked
package io.balsa.kv.history;

import org.jspecify.annotations.NullMarked;
