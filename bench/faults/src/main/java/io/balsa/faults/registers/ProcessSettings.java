package io.balsa.faults.registers;

import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.ThreadingMode;
import io.balsa.simulation.SimRandom;
import java.util.EnumSet;
import java.util.Map;
import java.util.Properties;
import java.util.Set;

/** Draws the settings of a node process for one start. Any setting may differ between nodes and change at a restart. */
final class ProcessSettings {
    /** These values are so small that the nodes often take snapshots and start new segments. */
    private static final Map<NodeSetting, Long> USUAL = Map.of(
            NodeSetting.SEGMENT_BYTES, 1L << 18,
            NodeSetting.SNAPSHOT_ENTRIES, 2_000L,
            NodeSetting.LOG_TAIL_ENTRIES, 500L);

    /**
     * With shorter timeouts, a busy machine has no stable leader. With fewer connections, clients cannot connect. Two nodes cannot use the
     * same port.
     */
    private static final Set<NodeSetting> KEPT = EnumSet.of(
            NodeSetting.TICK_MS,
            NodeSetting.ELECTION_TICKS,
            NodeSetting.HEARTBEAT_TICKS,
            NodeSetting.SYNC_STALL_MS,
            NodeSetting.MAX_CONNECTIONS,
            NodeSetting.MONITORING_PORT);

    private static final double MOST_CHANGED = 0.5;
    /** A value is at most this power of two below the usual one. */
    private static final int MOST_HALVINGS = 6;

    private ProcessSettings() {}

    /** Returns valid settings that keep the given ones, such as the members and the directory. */
    static Properties draw(final Properties identity, final SimRandom random) {
        final Properties settings = new Properties();
        settings.putAll(identity);
        USUAL.forEach((setting, value) -> settings.setProperty(setting.key(), value.toString()));
        final double share = MOST_CHANGED * random.below(4) / 3;
        for (final NodeSetting setting : NodeSetting.values()) {
            if (!KEPT.contains(setting) && !identity.containsKey(setting.key()) && random.happens(share)) {
                change(settings, setting, random);
            }
        }
        if (random.happens(share)) {
            settings.setProperty("threading.mode", ThreadingMode.SHARED_INLINE_SYNC.name());
        } else if (random.happens(0.5)) {
            settings.setProperty("threading.mode", ThreadingMode.SHARED_ADAPTIVE_SYNC.name());
        }
        settings.putAll(identity);
        return settings;
    }

    /** Returns the settings for hard conditions. They are those of a user, except that snapshots come within a run. */
    static Properties drawUsual(final SimRandom random) {
        final Properties settings = new Properties();
        settings.setProperty(NodeSetting.SNAPSHOT_LOG_BYTES.key(), Integer.toString(64 << 20 << random.below(4)));
        settings.setProperty(NodeSetting.SNAPSHOT_ENTRIES.key(), Integer.toString(5_000 << random.below(3)));
        settings.setProperty(NodeSetting.LOG_TAIL_ENTRIES.key(), "2000");
        settings.setProperty(NodeSetting.APPLY_THREAD.key(), random.happens(0.5) ? "1" : "2");
        return settings;
    }

    /** Changes a setting if its new value is in its range and suits the others. */
    private static void change(final Properties settings, final NodeSetting setting, final SimRandom random) {
        final long usual = USUAL.getOrDefault(setting, setting.defaultValue());
        final long value = random.happens(0.5) ? Math.max(1, 2 * usual) : usual >> random.below(MOST_HALVINGS + 1);
        final Properties changed = new Properties();
        changed.putAll(settings);
        changed.setProperty(setting.key(), String.valueOf(value));
        try {
            NodeConfig.fromProperties(changed);
            settings.putAll(changed);
        } catch (final IllegalArgumentException e) {
            // Keep the old value.
        }
    }

    /** Adds what a host needs. Its groups share the load, so each takes its snapshots after fewer entries, unless the conditions are hard. */
    static void addThoseOfHost(final Properties identity, final boolean hasPlacement, final boolean isHard) {
        identity.setProperty("admin.users", "*");
        identity.setProperty("threading.mode", ThreadingMode.SHARED.name());
        if (!isHard) {
            identity.setProperty(NodeSetting.SNAPSHOT_ENTRIES.key(), "200");
            identity.setProperty(NodeSetting.LOG_TAIL_ENTRIES.key(), "20");
        }
        identity.setProperty(NodeSetting.PLACEMENT.key(), hasPlacement ? "1" : "0");
        // The longer faults make placement replace a host.
        identity.setProperty(NodeSetting.PLACEMENT_REPLACE_MS.key(), "6000");
        EnumSet.of(NodeSetting.WITNESS, NodeSetting.STAGE_CAPACITY, NodeSetting.PEER_VERSION)
                .forEach(setting -> identity.setProperty(setting.key(), String.valueOf(setting.defaultValue())));
    }
}
