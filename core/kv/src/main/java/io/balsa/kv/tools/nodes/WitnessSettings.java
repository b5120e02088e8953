package io.balsa.kv.tools.nodes;

import io.balsa.node.NodeSetting;
import java.util.Properties;

/** Derives the settings of a witness from those of a full node. */
public final class WitnessSettings {
    /**
     * Matches the settings that need the store's data: the archive settings and the etcd settings. A witness has no data, and refuses to
     * start with these settings.
     */
    private static final String NEED_DATA = "archive\\.dir|etcd\\..*";

    private WitnessSettings() {}

    /** Changes the settings of a node to those of a witness. */
    public static void applyTo(final Properties settings) {
        settings.keySet().removeIf(key -> key.toString().matches(NEED_DATA));
        settings.setProperty(NodeSetting.WITNESS.key(), "1");
    }
}
