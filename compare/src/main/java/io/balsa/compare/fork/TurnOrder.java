package io.balsa.compare.fork;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

/**
 * Tells a fork what its next turn is. For JMH, each turn is an iteration. One or more turns form an iteration of a {@link ForkRecord}.
 *
 * @param lengthMs length of the turn; single shots ignore it
 * @param isMeasured whether the warm-up is over; single shots ignore it
 * @param endsIteration whether the fork reports its costs after this turn
 * @param isLast whether JMH tears down the trial in this turn; single shots ignore it
 */
record TurnOrder(int lengthMs, boolean isMeasured, boolean endsIteration, boolean isLast) {
    void write(final DataOutputStream out) throws IOException {
        out.writeInt(lengthMs);
        out.writeBoolean(isMeasured);
        out.writeBoolean(endsIteration);
        out.writeBoolean(isLast);
        out.flush();
    }

    static TurnOrder read(final DataInputStream in) throws IOException {
        return new TurnOrder(in.readInt(), in.readBoolean(), in.readBoolean(), in.readBoolean());
    }
}
