package io.balsa.simulation.safety;

import io.balsa.client.ResponseStatus;
import io.balsa.client.SentFrame;
import io.balsa.simulation.Moment;
import io.balsa.simulation.Moments;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.settings.SimSettings;
import io.balsa.simulation.tcp.SimTcp;
import java.nio.ByteBuffer;

/**
 * Reads the frames that one end of a client connection sends: rejections of commands, and acknowledged sequences from clients.
 *
 * <p>Threading: one thread.
 */
public final class ClientFrameReader implements SimTcp.FrameWatch {
    private final SentFrame frame = new SentFrame();
    private final int nodeId;
    private final Moments moments;
    private boolean hasCommand;

    /** @param senderHost host of a node or a client */
    public ClientFrameReader(final String senderHost, final Moments moments) {
        nodeId = SimSettings.isNode(senderHost) ? SimSettings.nodeOf(senderHost) : 0;
        this.moments = moments;
    }

    @Override
    public void onFrame(final ByteBuffer source, final int offset) {
        if (nodeId > 0) {
            if (moments.isAwaited(Moment.REFUSED) && frame.commandStatus(source, offset) == ResponseStatus.DISK_FULL) {
                moments.on(Moment.REFUSED, nodeId);
            }
        } else if (!hasCommand) {
            final long before = frame.commandsBefore(source, offset);
            hasCommand = before != SentFrame.NO_COMMAND;
            // The client starts with its oldest command. Otherwise, an old copy of an abandoned command could be
            // applied later.
            SimViolation.require(
                    before <= 0,
                    SessionOrderChecker.PROPERTY,
                    "a client sends its oldest command, and does not say that those before have ended: commands=%d",
                    before);
        }
    }
}
