package io.balsa.consensus.raw;

import io.balsa.consensus.Role;

/**
 * The role of a node, and its leader. Neither is stored.
 *
 * @param role the role
 * @param leaderId id of the leader, 0 if not known
 */
public record SoftState(Role role, int leaderId) {}
