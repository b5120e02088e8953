package io.balsa.ranges.server;

import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import java.util.Map;
import java.util.Properties;

/** Adapts the settings of a host to the store. */
public final class HostSettings {
    /** A prepare has a whole transaction and the bounds of a range. */
    private static final int COMMAND_BYTES = 1 << 20;

    /** A page may end with the longest value. The content of a merged range is a little more than its rows. */
    private static final int RESPONSE_BYTES = 512 << 10;

    /** A range keeps one snapshot, because each is a copy of its data. */
    private static final Map<NodeSetting, Long> DEFAULTS =
            Map.of(NodeSetting.PLACEMENT, 1L, NodeSetting.SNAPSHOT_RETAINED, 1L);

    /**
     * Without any name in {@code admin.users}, every client could change the members of a range. And without placement, a host would refuse
     * the invitations that bring back the register after the loss of its disk.
     */
    private static final String NO_ADMINISTRATOR = "(no administrator)";

    private HostSettings() {}

    /** Applies the defaults of the store, and raises the limits of commands and responses to what it needs. */
    public static NodeConfig adapt(final NodeConfig config) {
        final Properties properties = config.toProperties();
        // A buffer grows with those limits, unless its size is set.
        for (final NodeSetting setting : NodeSetting.values()) {
            if (config.get(setting) == setting.defaultValue()) {
                properties.remove(setting.key());
            }
        }
        properties.putIfAbsent("admin.users", NO_ADMINISTRATOR);
        final NodeConfig.Builder adapted =
                NodeConfig.builder().properties(properties).tls(config.tls());
        DEFAULTS.forEach((setting, value) -> adapted.set(setting, config.isSet(setting) ? config.get(setting) : value));
        Map.of(NodeSetting.MAX_COMMAND_BYTES, COMMAND_BYTES, NodeSetting.MAX_RESPONSE_BYTES, RESPONSE_BYTES)
                .forEach((setting, least) -> adapted.set(setting, Math.max(least, config.get(setting))));
        return adapted.build();
    }
}
