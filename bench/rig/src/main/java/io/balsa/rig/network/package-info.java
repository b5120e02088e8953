/**
 * The links between processes. A {@link io.balsa.rig.network.RelayedNetwork} needs no privileges, and acts on the bytes of connections. A
 * {@link io.balsa.rig.network.RoutedNetwork} needs root, and acts on packets.
 */
@NullMarked
package io.balsa.rig.network;

import org.jspecify.annotations.NullMarked;
