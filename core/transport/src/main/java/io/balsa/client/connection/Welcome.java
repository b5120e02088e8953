package io.balsa.client.connection;

import io.balsa.codec.sbe.client.ClientWelcomeDecoder;
import io.balsa.codec.sbe.client.MessageHeaderDecoder;
import org.agrona.DirectBuffer;

/**
 * A node's answer to the hello of a client, from any release.
 *
 * @param leaderId 0 if the node knows no leader
 * @param logOrigin the random id of the node's log, 0 if unknown
 * @param takesTimeouts whether the node may be told the deadlines of requests
 * @param streamsEvents whether the node sends events without a request for each answer
 * @param members the other members, see {@link MemberList}
 * @param foundingReason what a node without data waits for; usually empty
 */
public record Welcome(
        long clusterId,
        int nodeId,
        int leaderId,
        int maxCommandBytes,
        int maxResponseBytes,
        long logOrigin,
        boolean hasGroups,
        boolean takesTimeouts,
        boolean streamsEvents,
        String leaderAddress,
        String members,
        String foundingReason) {
    /** Reads the message. The parameters are those of {@link MessageReader.Handler}. */
    public static Welcome read(
            final MessageHeaderDecoder header, final DirectBuffer buffer, final int offset, final int length) {
        final ClientWelcomeDecoder welcome =
                new ClientWelcomeDecoder().wrap(buffer, offset, header.blockLength(), header.version());
        return new Welcome(
                welcome.clusterId(),
                welcome.nodeId(),
                welcome.leaderId(),
                welcome.maxCommandBytes(),
                welcome.maxResponseBytes(),
                // The suite also asks the nodes of kept baselines, whose block may be shorter.
                header.blockLength() > ClientWelcomeDecoder.logOriginEncodingOffset() ? welcome.logOrigin() : 0,
                header.blockLength() > ClientWelcomeDecoder.hasGroupsEncodingOffset() && welcome.hasGroups() != 0,
                header.blockLength() > ClientWelcomeDecoder.takesTimeoutsEncodingOffset()
                        && welcome.takesTimeouts() != 0,
                header.blockLength() > ClientWelcomeDecoder.streamsEventsEncodingOffset()
                        && welcome.streamsEvents() != 0,
                welcome.leaderAddress(),
                MemberList.text(welcome, offset + length),
                foundingReasonOf(welcome, offset + length));
    }

    private static String foundingReasonOf(final ClientWelcomeDecoder welcome, final int end) {
        final int textOffset = welcome.limit() + ClientWelcomeDecoder.foundingReasonHeaderLength();
        return textOffset < end && textOffset + welcome.foundingReasonLength() <= end ? welcome.foundingReason() : "";
    }
}
