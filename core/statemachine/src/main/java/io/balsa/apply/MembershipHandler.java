package io.balsa.apply;

import org.agrona.DirectBuffer;

/**
 * Receives the membership changes of the cluster when they are applied. A change takes effect when it is applied.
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
     * @param length length of the payload in bytes; an empty payload ends a joint membership, and has no effect if the
     *     membership is not joint
     * @throws WrongRoleException if the entry gives this node a role that it cannot have
     */
    void onMembershipEntry(long index, DirectBuffer buffer, int offset, int length);
}
