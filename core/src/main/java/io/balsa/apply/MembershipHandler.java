package io.balsa.apply;

import org.agrona.DirectBuffer;

/**
 * Receives the membership changes of the cluster when they are applied. They take effect at this time.
 *
 * <p>Threading: the apply thread. Ownership: the buffer is borrowed for the call.
 */
@FunctionalInterface
public interface MembershipHandler {
    /**
     * Handles a membership entry.
     *
     * @param index index of the entry
     * @param offset offset of the payload, which {@link io.balsa.codec.MembershipCodec} decodes
     * @param length length of the payload in bytes; 0 ends a joint membership
     * @throws WrongRoleException if this node cannot be a member in this way
     */
    void onMembershipEntry(long index, DirectBuffer buffer, int offset, int length);
}
