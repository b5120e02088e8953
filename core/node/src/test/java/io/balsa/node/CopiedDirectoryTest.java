package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.consensus.membership.MembershipChange;
import io.balsa.disk.FileDisk;
import io.balsa.log.directory.LocationMark;
import io.balsa.testing.Slow;
import io.balsa.testing.SmallNode;
import io.balsa.testing.Spin;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The directory of a node or host starts at another place than before. */
@Slow
class CopiedDirectoryTest {
    private static final String REFUSAL = "may be a copy";

    private final Member[] members = LocalCluster.membersOnFreePorts(2);
    private final Member[] others = LocalCluster.membersOnFreePorts(2);
    private boolean isElsewhere;

    @TempDir
    private Path directory;

    @ParameterizedTest(name = "isHost={0}")
    @ValueSource(booleans = {false, true})
    void shouldRefuseAnotherAddressUntilTheMarkIsDeleted(final boolean isHost) throws Exception {
        use(isHost, config(1), config(2));
        final String mark = Files.readString(markOf(2));

        for (final NodeConfig.Builder copy :
                List.of(config(2).members(members[0], others[1]), config(2).advertise(others[1].address()))) {
            assertThatThrownBy(() -> open(isHost, copy))
                    .hasMessageContainingAll(REFUSAL, members[1].address(), "delete " + markOf(2));
        }
        assertThat(markOf(2)).hasContent(mark);

        Files.delete(markOf(2));
        use(isHost, config(1), config(2).advertise(others[1].address()));
        assertThatThrownBy(() -> open(isHost, config(2))).hasMessageContaining(REFUSAL);
    }

    @Test
    void shouldRefuseAFounderThatKnowsItsPeersOnlyFromTheirAnnouncements() {
        try (RaftNode first = node(config(1).members(members[0]));
                RaftNode second = node(config(2).members(members[0]).advertise(members[1].address()))) {
            Spin.join(first.submit(CountingMachine.ADD));
            Spin.poll(() -> first.addresses().members().size() == 2);
            Spin.join(first.changeMembership(
                    MembershipChange.builder().addVoter(2).build()));
            Spin.join(second.submit(CountingMachine.ADD));
        }

        assertThatThrownBy(() -> node(config(1).members(others[0]))).hasMessageContaining(REFUSAL);
        assertThatThrownBy(() -> node(config(2).members(members[0]).advertise(others[1].address())))
                .hasMessageContaining(REFUSAL);
    }

    @Test
    void shouldRefuseTheSameSettingsWhileTheAddressLeadsToAnotherMachine() throws Exception {
        use(false, config(1), config(2));
        final NodeConfig.Builder bound = config(2).bind(others[1].address());

        isElsewhere = true;
        assertThatThrownBy(() -> node(bound)).hasMessageContainingAll(REFUSAL, "which is another machine");

        isElsewhere = false;
        node(bound).close();
    }

    /** Either change alone is no sign of a copy: only a second directory with a second address can run beside its original. */
    @ParameterizedTest(name = "isHost={0}")
    @ValueSource(booleans = {false, true})
    void shouldRefuseAnotherDirectoryWithAnotherBind(final boolean isHost) throws Exception {
        use(isHost, config(1), config(2));
        final Path copy = Files.move(directory.resolve("node-2"), directory.resolve("copy"));

        assertThatThrownBy(() -> open(isHost, config(2).dataDirectory(copy).bind(others[1].address())))
                .hasMessageContainingAll(REFUSAL, "another bind");

        open(isHost, config(2).dataDirectory(copy)).close();
        open(isHost, config(2).dataDirectory(copy).bind(others[1].address())).close();
    }

    @Test
    void shouldNeedNoStepBehindAProxy() throws Exception {
        isElsewhere = true;
        use(false, config(1), config(2));

        node(config(2).bind(others[1].address())).close();
    }

    @ParameterizedTest(name = "isHost={0}")
    @ValueSource(booleans = {false, true})
    void shouldNeedNoStepWhenAllMoveAtOnce(final boolean isHost) throws Exception {
        use(isHost, config(1), config(2));

        use(isHost, config(1).members(others), config(2).members(others));
    }

    @ParameterizedTest(name = "isHost={0}")
    @ValueSource(booleans = {false, true})
    void shouldNeedNoStepToCorrectTheAddressOfAnUnusedDirectory(final boolean isHost) throws Exception {
        open(isHost, config(2).members(members[0], others[1])).close();

        use(isHost, config(1), config(2));
    }

    @Test
    void shouldReplaceADamagedMark() throws Exception {
        use(false, config(1), config(2));
        final String mark = Files.readString(markOf(2));
        Files.writeString(markOf(2), mark.replace("self=2=127", "self=2=128"));

        node(config(2)).close();

        assertThat(markOf(2)).hasContent(mark);
    }

    /** Starts both members, and commits a command. */
    private void use(final boolean isHost, final NodeConfig.Builder one, final NodeConfig.Builder two)
            throws Exception {
        try (AutoCloseable first = open(isHost, one);
                AutoCloseable second = open(isHost, two)) {
            if (first instanceof RaftHost left && second instanceof RaftHost right) {
                List.of(left.create(7, 1, 2), right.create(7, 1, 2)).forEach(Spin::join);
                Spin.join(left.group(7).submit(CountingMachine.ADD));
            } else {
                Spin.join(((RaftNode) first).submit(CountingMachine.ADD));
            }
        }
    }

    private AutoCloseable open(final boolean isHost, final NodeConfig.Builder config) {
        return isHost
                ? RaftHost.launch(environment(), config.build(), id -> new CountingMachine(), FatalErrorPolicy.log())
                : node(config);
    }

    private RaftNode node(final NodeConfig.Builder config) {
        return RaftNode.launch(environment(), config.build(), new CountingMachine(), FatalErrorPolicy.log());
    }

    private Environment environment() {
        return new MachineEnvironment(new FileDisk(), System::nanoTime) {
            @Override
            public boolean isHere(final Member node) {
                return !isElsewhere;
            }

            @Override
            public boolean isElsewhere(final Member node) {
                return isElsewhere;
            }
        };
    }

    private NodeConfig.Builder config(final int nodeId) {
        return SmallNode.config()
                .clusterId(42)
                .nodeId(nodeId)
                .members(members)
                .dataDirectory(directory.resolve("node-" + nodeId));
    }

    private Path markOf(final int nodeId) {
        return LocationMark.pathIn(directory.resolve("node-" + nodeId));
    }
}
