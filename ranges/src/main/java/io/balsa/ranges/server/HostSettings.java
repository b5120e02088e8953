package io.balsa.ranges.server;

import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import java.util.Properties;

/** Adapts the settings of a host to the store. */
public final class HostSettings {
    /** A prepare has a whole transaction and the bounds of a range. */
    private static final int COMMAND_BYTES = 1 << 20;

    /** A page may end with the longest value. The content of a merged range is a little more than its rows. */
    private static final int RESPONSE_BYTES = 512 << 10;

    private HostSettings() {}

    /** Sets the limits of commands and responses. A range keeps one snapshot, because each is a copy of its data. */
    public static NodeConfig adapt(final NodeConfig config) {
        final Properties properties = config.toProperties();
        // A buffer grows with those limits, unless its size is set.
        for (final NodeSetting setting : NodeSetting.values()) {
            if (config.get(setting) == setting.defaultValue()) {
                properties.remove(setting.key());
            }
        }
        return NodeConfig.builder()
                .properties(properties)
                .tls(config.tls())
                .set(NodeSetting.MAX_COMMAND_BYTES, COMMAND_BYTES)
                .set(NodeSetting.MAX_RESPONSE_BYTES, RESPONSE_BYTES)
                .set(NodeSetting.SNAPSHOT_RETAINED, 1)
                .build();
    }
}
