/**
 * The life of a group on hosts: an id means one group, from its creation to its end.
 *
 * <p>{@code LifeRules} decides each {@code Request} for a new replica, from a {@code Holding} and the {@code Evidence} of the other hosts.
 * Before a host founds a group, it <em>claims</em> the id: it tells the hosts in contact, and each answers with a {@code Sighting}. A
 * <em>witness</em> is a host whose inventory lacks nothing that the host has ever known.
 */
@NullMarked
package io.balsa.node.lifecycle;

import org.jspecify.annotations.NullMarked;
