package io.balsa.node.host;

import io.balsa.disk.StorageIdentity;
import io.balsa.log.directory.DataDirectory;
import io.balsa.log.directory.HostDirectory;
import io.balsa.log.directory.HostLayout;
import io.balsa.log.directory.LoopStorage;
import io.balsa.log.directory.NodeStorage;
import io.balsa.log.directory.StrayData;
import io.balsa.log.format.LogConfig;
import io.balsa.log.segment.CutTail;
import io.balsa.log.shared.SharedLog;
import io.balsa.log.shared.SharedLogConfig;
import io.balsa.node.Environment;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.events.NodeEvents;
import org.agrona.CloseHelper;

/** Opens the data directory with the settings of a host, and reports what the recovery has found. */
public final class HostFiles {
    private HostFiles() {}

    /** Locks and recovers the directory of a node with one group. Creates it if it does not exist. */
    public static NodeStorage openNode(
            final Environment environment, final NodeConfig config, final Runnable onSynced) {
        StrayData.refuseIfNew(environment.disk(), config.dataDirectory());
        DataDirectory.refuseConflict(environment.disk(), config.dataDirectory());
        CopyGuard.check(environment.disk(), config, environment::isElsewhere);
        final DataDirectory directory = DataDirectory.open(
                environment.disk(),
                config.dataDirectory(),
                config.clusterId(),
                config.nodeId(),
                environment.nextRandom(),
                logConfig(config),
                config.firstMembers());
        try {
            directory.useAsWitness(config.isOn(NodeSetting.WITNESS));
            // Open the small files first, so that a missing one is reported as damage.
            directory.state();
            if (directory.isShared()) {
                NodeEvents.directoryShared(config.nodeId(), directory.path());
            }
            return reported(
                    config,
                    new NodeStorage(
                            directory, config.firstMembers(), config.syncPolicy(), environment.clock(), onSynced));
        } catch (final RuntimeException | Error e) {
            CloseHelper.quietClose(directory);
            throw e;
        }
    }

    /** Locks the directory of a host with many groups, and creates what is missing. It may have more loops from an earlier start. */
    public static HostDirectory openHost(final Environment environment, final NodeConfig config, final int loopCount) {
        StrayData.refuseIfNew(environment.disk(), config.dataDirectory());
        CopyGuard.check(environment.disk(), config, environment::isElsewhere);
        final StorageIdentity identity =
                new StorageIdentity(config.clusterId(), config.nodeId(), environment.nextRandom());
        return HostDirectory.open(
                new HostLayout(
                        environment.disk(),
                        config.dataDirectory(),
                        identity,
                        config.isOn(NodeSetting.WITNESS),
                        loopCount),
                logConfig(config));
    }

    /** Recovers the shared log of a loop. */
    public static SharedLog openLoop(
            final Environment environment,
            final NodeConfig config,
            final HostDirectory directory,
            final int loop,
            final Runnable onSynced) {
        final SharedLogConfig settings =
                new SharedLogConfig(logConfig(config), config.syncPolicy(), config.get(NodeSetting.SNAPSHOT_LOG_BYTES));
        return reported(config, new SharedLog(directory.layout(), loop, settings, environment.clock(), onSynced));
    }

    private static <T extends LoopStorage> T reported(final NodeConfig config, final T storage) {
        final CutTail cutTail = storage.files().recoveredEntries().cutTail();
        if (cutTail != null) {
            NodeEvents.tailCut(config.nodeId(), cutTail);
        }
        return storage;
    }

    private static LogConfig logConfig(final NodeConfig config) {
        return new LogConfig(
                config.getInt(NodeSetting.SEGMENT_BYTES),
                config.getInt(NodeSetting.APPEND_BUFFER_BYTES),
                config.getInt(NodeSetting.MAPPED_SEGMENTS));
    }
}
