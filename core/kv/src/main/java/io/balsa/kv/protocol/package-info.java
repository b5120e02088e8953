/**
 * The requests and responses of the store as bytes. The classes {@code *Layout} define them, {@code KvRequest} is the validated view
 * of a request, and {@code KvText} prints it. {@code KvLogins} proves who a client is.
 */
@NullMarked
package io.balsa.kv.protocol;

import org.jspecify.annotations.NullMarked;
