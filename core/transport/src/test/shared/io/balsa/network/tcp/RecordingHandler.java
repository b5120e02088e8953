package io.balsa.network.tcp;

import io.balsa.network.Announcement;
import io.balsa.network.FrameHandler;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;

/** Records connections, disconnections, and the numbers of received messages, in order. */
final class RecordingHandler implements FrameHandler {
    private final List<String> events = new ArrayList<>();
    private final List<Long> numbers = new ArrayList<>();
    private final List<String> downs = new ArrayList<>();
    private int parts;
    private boolean isEachRefused;
    private boolean isAnyDamaged;

    List<String> events() {
        return events;
    }

    List<String> downs() {
        return downs;
    }

    List<Long> numbers() {
        return numbers;
    }

    /** Returns how often a part of a message has arrived. */
    int parts() {
        return parts;
    }

    boolean isAnyDamaged() {
        return isAnyDamaged;
    }

    void refuseEach() {
        isEachRefused = true;
    }

    @Override
    public boolean onFrame(final int fromPeerId, final DirectBuffer buffer, final int offset, final int length) {
        numbers.add(TestFrames.number(buffer, offset));
        isAnyDamaged |= !TestFrames.isIntact(buffer, offset, length);
        return !isEachRefused;
    }

    @Override
    public void onPartReceived(final int fromPeerId, final int templateId) {
        parts++;
    }

    @Override
    public boolean onIntroduction(final Announcement announcement) {
        events.add("introduced " + announcement.nodeId() + " at " + announcement.address());
        return true;
    }

    @Override
    public void onPeerConnected(final int peerId) {
        events.add("connected " + peerId);
    }

    @Override
    public void onPeerDisconnected(final int peerId) {
        events.add("disconnected " + peerId);
    }

    @Override
    public void onPeerDown(final int peerId) {
        downs.add("peer=" + peerId);
    }
}
