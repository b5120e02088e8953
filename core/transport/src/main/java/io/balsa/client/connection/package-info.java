/**
 * The connection of a client to one node ({@code NodeConnection}), and what the client knows about the members when it chooses a
 * node.
 */
@NullMarked
package io.balsa.client.connection;

import org.jspecify.annotations.NullMarked;
