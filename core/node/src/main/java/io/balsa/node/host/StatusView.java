package io.balsa.node.host;

import io.balsa.node.Member;
import io.balsa.node.NodeStatus;
import io.balsa.node.status.PublishedStatus;
import java.util.List;
import java.util.function.Supplier;

/** Creates the status that applications see. */
@FunctionalInterface
public interface StatusView {
    /** @param addresses returns the addresses of all nodes that the host knows */
    NodeStatus of(PublishedStatus published, Supplier<List<Member>> addresses);
}
