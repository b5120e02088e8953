package io.balsa.client.hosts;

import java.nio.ByteBuffer;
import java.util.List;

/** The members that a restore gives to a group, and whether its commits need two zones. The fields are sent in this order, big endian. */
public record RestoreMembers(List<Integer> voters, List<Integer> learners, boolean needsTwoZones) {

    public byte[] encode() {
        final ByteBuffer out = ByteBuffer.allocate(3 + (voters.size() + learners.size()) * Integer.BYTES);
        HostPage.putIds(out, voters);
        HostPage.putIds(out, learners);
        return out.put((byte) (needsTwoZones ? 1 : 0)).array();
    }

    public static RestoreMembers decode(final ByteBuffer in) {
        return new RestoreMembers(HostPage.getIds(in), HostPage.getIds(in), in.get() != 0);
    }
}
