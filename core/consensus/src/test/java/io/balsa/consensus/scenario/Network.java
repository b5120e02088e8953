package io.balsa.consensus.scenario;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;

/** The messages in flight, in one list for all nodes. */
final class Network {
    private final List<ScriptMessage> messages = new ArrayList<>();

    void send(final List<ScriptMessage> sent) {
        messages.addAll(sent);
    }

    boolean hasMessagesTo(final int nodeId) {
        return messages.stream().anyMatch(message -> message.to() == nodeId);
    }

    /** Removes and returns all selected messages to a node. */
    List<ScriptMessage> take(final int nodeId, final Predicate<ScriptMessage> wanted) {
        final List<ScriptMessage> taken = new ArrayList<>();
        messages.removeIf(message -> {
            final boolean takes = message.to() == nodeId && wanted.test(message);
            if (takes) {
                taken.add(message);
            }
            return takes;
        });
        return taken;
    }

    /** @return false if there are none */
    boolean duplicate(final int nodeId) {
        final List<ScriptMessage> copies = remote(nodeId);
        return messages.addAll(copies);
    }

    /**
     * Reverses the order of the messages to a node; they keep the same places in the list.
     *
     * @return false if there are none
     */
    boolean reverse(final int nodeId) {
        final List<ScriptMessage> reversed = remote(nodeId);
        Collections.reverse(reversed);
        int next = 0;
        for (int i = 0; i < messages.size(); i++) {
            if (isRemote(messages.get(i), nodeId)) {
                messages.set(i, reversed.get(next++));
            }
        }
        return !reversed.isEmpty();
    }

    private List<ScriptMessage> remote(final int nodeId) {
        return new ArrayList<>(
                messages.stream().filter(message -> isRemote(message, nodeId)).toList());
    }

    private static boolean isRemote(final ScriptMessage message, final int nodeId) {
        return message.to() == nodeId && !message.isLocal();
    }
}
