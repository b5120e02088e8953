package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.balsa.backup.GroupBackups;
import io.balsa.client.RawHostCalls;
import io.balsa.client.hosts.HostCall;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChange.Operation;
import io.balsa.testing.Folders;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.agrona.IoUtil;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Hosts 1 and 2 run from old copies, and have compacted another history. Host 3 was stopped with the last copy. */
@Thorough
class LastCopyOnHostsTest extends AdministeredHosts {
    private static final int GROUP = 7;
    private static final int ACKNOWLEDGED = 10;
    private static final List<Integer> ALL = List.of(1, 2, 3);
    private static final List<Integer> RIVALS = List.of(1, 2);

    @TempDir
    private Path copies;

    @BeforeEach
    void writeTwoHistories() throws IOException {
        start(
                3,
                settings -> settings.adminUsers("*")
                        .set(NodeSetting.SNAPSHOT_ENTRIES, 50)
                        .set(NodeSetting.LOG_TAIL_ENTRIES, 0));
        admin().create(GROUP, 1, 1, 2, 3);
        add(1, GROUP);
        Spin.until(() -> ALL.stream().allMatch(id -> machine(id, GROUP).count == 1));
        ALL.forEach(hosts::kill);
        for (final int id : RIVALS) {
            Folders.copy(directoryOf(id), copies.resolve("host-" + id));
        }
        ALL.forEach(hosts::start);
        IntStream.range(1, ACKNOWLEDGED).forEach(i -> add(1, GROUP));
        Spin.until(() -> machine(3, GROUP).count == ACKNOWLEDGED);
        final NodeStatus kept = hosts.host(3).group(GROUP).status();
        hosts.stop(3);
        RIVALS.forEach(hosts::kill);
        for (final int id : RIVALS) {
            IoUtil.delete(directoryOf(id).toFile(), false);
            Files.move(copies.resolve("host-" + id), directoryOf(id));
            hosts.start(id);
        }
        // A leader of an earlier term would step down.
        while (hosts.leader(GROUP).status().term() < kept.term()) {
            RIVALS.forEach(hosts::kill);
            RIVALS.forEach(hosts::start);
        }
        while (hosts.leader(GROUP).status().firstIndex() < 5 * ACKNOWLEDGED) {
            add(1, GROUP);
        }
    }

    @Test
    void shouldRefuseTheSnapshotAndRestoreTheGroupFromTheLastCopy() {
        final RaftGroup kept = hosts.start(3).group(GROUP);
        Spin.until(() -> kept.failure() != null);
        ALL.forEach(hosts::kill);
        assertThat(hosts.start(3).group(GROUP).failure()).hasMessageContaining("#an-old-copy-of-a-disk");

        final GroupBackups backups = GroupBackups.of(config(), line -> {});
        backups.recover(GROUP, copies.resolve("backup"), losses -> {
            assertThat(losses).anyMatch(line -> line.contains("that only other voters had"));
            return true;
        });
        RIVALS.forEach(hosts::start);
        hosts.leader(GROUP);
        backups.replace(copies.resolve("backup"), GROUP, 1, 2, 3);

        assertThat(add(3, GROUP)).isEqualTo(ACKNOWLEDGED + 1);
        hosts.stop(3);
        assertThat(hosts.start(3).group(GROUP).failure()).isNull();
    }

    @Test
    void shouldKeepTheLastCopyWhenTheOtherHistoryHasRemovedItsHost() {
        Spin.join(hosts.leader(GROUP).changeMembership(MembershipChange.of(Operation.REMOVE, 3)));
        hosts.start(3);
        final HostCall discard = new HostCall.Discard(GROUP, List.of());

        Spin.until(() -> {
            final Throwable refusal = catchThrowable(() -> RawHostCalls.send(config(), 3, discard));
            return refusal == null || refusal.getMessage().contains("another history");
        });

        assertThat(hosts.host(3).groups()).containsExactly(GROUP);
    }

    private Path directoryOf(final int hostId) {
        return hosts.config(hostId).build().dataDirectory();
    }
}
