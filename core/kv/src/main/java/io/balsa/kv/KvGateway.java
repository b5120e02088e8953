package io.balsa.kv;

import io.balsa.node.NodeConfig;
import io.balsa.node.RaftNode;
import java.util.Properties;

/**
 * Lets clients access the store through a protocol other than Balsa's own. A gateway runs in the process of a node, and sends its requests
 * to that node. {@link KvServer} finds the implementation with a {@link java.util.ServiceLoader} and starts the gateway when the node
 * starts.
 *
 * <p>Settings of the node that begin with {@link #settingsPrefix} belong to the gateway. If there are no such settings, the gateway is not
 * started.
 */
public interface KvGateway {
    /** Returns the prefix of the gateway's setting keys, including the final dot. */
    String settingsPrefix();

    /**
     * Returns default values for settings of the node. A value applies only if the user has not set that setting. The gateway may need
     * values other than the node's own defaults, such as a higher limit for the size of commands.
     *
     * @param settings the settings of the gateway
     * @throws IllegalArgumentException if a setting is unknown or out of range; the message names it
     */
    Properties nodeDefaults(Properties settings);

    /**
     * Checks the settings of the gateway, and the files that they name. Opens no port.
     *
     * @throws IllegalArgumentException if the gateway would not start, or clients could not use it; the message names the setting
     */
    default void check(final NodeConfig node, final Properties settings) {}

    /**
     * Checks the settings of a gateway that will run on another machine. Reads no file, and resolves no name.
     *
     * @throws IllegalArgumentException if {@link #start} would reject the settings on any machine
     */
    default void checkSettings(final NodeConfig node, final Properties settings) {}

    /**
     * Checks that the ports of the gateway may open. A server calls this before it starts its node, so a refusal changes no file.
     *
     * @throws IllegalArgumentException if {@link #start} would reject the settings; the message names the setting
     */
    default void checkPorts(final NodeConfig node, final Properties settings) {}

    /**
     * Opens the port of the gateway.
     *
     * @param store the state machine of the node, which reports new revisions
     * @param settings the settings of the gateway
     * @return an object that closes the gateway; it is closed before the node
     * @throws IllegalArgumentException if a setting is unknown or out of range, or the port cannot be opened; the message names it
     */
    AutoCloseable start(RaftNode node, KvStateMachine store, Properties settings);
}
