package io.balsa.bench.stages;

import io.balsa.kv.tools.NodeProfile;
import io.balsa.node.NodeSetting;
import java.util.Properties;

/** Configures the nodes of a run to record stage times. */
public final class StageSettings {
    /**
     * Number of samples that a node keeps. They take 32 MB. This is enough for ten seconds at 200,000 commands per second, if one of four
     * commands is sampled.
     */
    private static final int CAPACITY = 1 << 19;

    private StageSettings() {}

    /**
     * Returns a profile whose nodes record stage times.
     *
     * @param every sampling interval; for example, 4 records every fourth command. The profile stays unchanged if this value is 0, or if
     *     the profile already configures the recording.
     */
    public static NodeProfile applyTo(final NodeProfile nodes, final int every) {
        final Properties properties = new Properties();
        properties.putAll(nodes.nodeProperties());
        if (every == 0 || properties.containsKey(NodeSetting.STAGE_CAPACITY.key())) {
            return nodes;
        }
        properties.setProperty(NodeSetting.STAGE_CAPACITY.key(), Integer.toString(CAPACITY));
        properties.setProperty(NodeSetting.STAGE_EVERY.key(), Integer.toString(every));
        return new NodeProfile(nodes.jvmArguments(), properties);
    }
}
