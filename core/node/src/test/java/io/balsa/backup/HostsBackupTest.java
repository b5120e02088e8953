package io.balsa.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.ClientException;
import io.balsa.client.HostStatus;
import io.balsa.client.HostSurvey;
import io.balsa.client.ReplicaReport;
import io.balsa.client.RequestRejectedException;
import io.balsa.client.Surveys;
import io.balsa.client.hosts.Inventory;
import io.balsa.disk.FileDisk;
import io.balsa.node.replica.peers.Descent;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HostsBackupTest {
    private static final String SHA_OF_NOTHING = "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855";

    @TempDir
    Path root;

    private final Queue<Integer> copied = new ConcurrentLinkedQueue<>();
    private final AtomicInteger surveyCount = new AtomicInteger();
    private final AtomicInteger failuresLeft = new AtomicInteger();
    private IntFunction<List<Integer>> children = id -> List.of();

    /** Group 4 splits off after the copy of its parent, and group 9 was deleted. */
    @Test
    void shouldAddTheChildrenThatTheFilesListAndCopyTheFirstGroupLast() {
        children = id -> id == 1 || id == 2 ? List.of(9, id + 1) : List.of();

        create(() -> survey(copied.isEmpty() ? 2 : 5, 0));

        assertThat(copied).hasSize(5).endsWith(2, 3, 0);
        assertThat(root.resolve("all/groups.txt"))
                .content()
                .isEqualTo("0 #\n1 #\n2 #\n3 #\nend\n".replace("#", SHA_OF_NOTHING));
    }

    @Test
    void shouldCopyTheParentAgainWhenTheOnlyHostWithItsChildHasGone() {
        children = id -> id == 0 ? List.of(1) : List.of();
        final HostSurvey first = new HostSurvey(
                List.of(survey(1, 0).hosts().get(1), new HostStatus(2, "two", 0, 0, 0, List.of())), List.of());

        create(() -> copied.isEmpty() ? first : survey(Math.min(2, copied.size()), 1));

        assertThat(copied).containsExactly(0, 0, 1, 0);
    }

    @Thorough
    @Test
    void shouldWriteNothingIfSplitsNeverEnd() {
        children = id -> List.of(id + 1);
        assertThatThrownBy(() -> create(() -> survey(surveyCount.incrementAndGet(), 0)))
                .hasMessageContaining("pause splits");

        assertThat(root).isEmptyDirectory();
    }

    @Test
    void shouldRepeatOnlyTheCopyThatHasFailed() {
        failuresLeft.set(5);
        assertThatThrownBy(() -> create(() -> survey(1, 0)))
                .hasMessageContainingAll("no backup was written", "groups [0]: no answer");

        create(() -> survey(3, 0));

        assertThat(copied).containsExactlyInAnyOrder(0, 1, 2);
    }

    @Test
    void shouldSaveTheOtherGroupsAndAskOnlyOnceWhenOneRefusesTheCaller() {
        final AtomicInteger refusals = new AtomicInteger();
        final HostsBackup.Copy copy = (groupId, addresses, file) -> {
            if (groupId == 0) {
                refusals.incrementAndGet();
                throw new RequestRejectedException("no rights");
            }
            return copy(groupId, addresses, file);
        };

        assertThatThrownBy(() -> new HostsBackup(new FileDisk(), () -> survey(2, 0), copy, () -> 0, note -> {})
                        .create(root.resolve("all")))
                .isInstanceOfSatisfying(
                        PartialBackupException.class,
                        e -> assertThat(e.missingGroups()).isEqualTo(Map.of(0, "no rights")));

        assertThat(refusals).hasValue(1);
        assertThat(root.resolve("all/groups.txt")).hasContent("0 missing\n1 " + SHA_OF_NOTHING + "\nend\n");
    }

    @Test
    void shouldMarkTheBackupWhenWholeGroupsMayBeOnSilentHosts() {
        assertThatThrownBy(() -> create(() -> survey(1, 1)))
                .isInstanceOf(PartialBackupException.class)
                .hasMessageContaining("do not answer");

        assertThat(root.resolve("all/groups.txt")).hasContent("0 " + SHA_OF_NOTHING + "\nsilent hosts\nend\n");
    }

    /** Host 2 hangs from the first copy on. Each copy that asks it loses five seconds. */
    @Test
    void shouldStopAskingAHostThatHangs() {
        final AtomicInteger waitCount = new AtomicInteger();
        final HostStatus one = survey(100, 0).hosts().get(1);
        final List<Integer> voters = List.of(1, 2, 3);
        final HostStatus two = new HostStatus(
                2,
                "two",
                0,
                0,
                0,
                IntStream.range(0, 100)
                        .mapToObj(id -> new ReplicaReport(id, 2, 1, 1, 1, 1, 1, voters, List.of(), false, voters, ""))
                        .toList());
        final CompletableFuture<Void> noticed = new CompletableFuture<>();
        final Supplier<HostSurvey> hosts = () -> waitCount.get() == 0
                ? new HostSurvey(List.of(one, two), List.of())
                : new HostSurvey(List.of(one), List.of("two"));
        final HostsBackup.Copy copy = (groupId, addresses, file) -> {
            if (!addresses.contains("two")) {
                noticed.complete(null);
            } else if (waitCount.getAndIncrement() > 0) {
                // The first copy ends at once, so its thread notices the host while the others wait.
                Spin.join(noticed.completeOnTimeout(null, 5, TimeUnit.SECONDS));
            }
            return copy(groupId, addresses, file);
        };

        new HostsBackup(new FileDisk(), hosts, copy, () -> TimeUnit.SECONDS.toNanos(5) * waitCount.get(), note -> {})
                .create(root.resolve("all"));

        assertThat(copied).hasSize(100);
        assertThat(waitCount).hasValueBetween(1, 16);
    }

    @Test
    void shouldReportManyFailuresBrieflyAndSurveyOncePerAttempt() {
        final HostsBackup.Copy copy = (groupId, addresses, file) -> {
            throw new ClientException(groupId < 1_000 ? "disk full" : "reason " + groupId);
        };
        final Supplier<HostSurvey> hosts = () -> {
            surveyCount.incrementAndGet();
            return survey(1_100, 0);
        };

        assertThatThrownBy(() ->
                        new HostsBackup(new FileDisk(), hosts, copy, () -> 0, note -> {}).create(root.resolve("all")))
                .message()
                .contains("19] and 980 more: disk full", "for other reasons: groups [1004, ")
                .hasSizeLessThan(1_000);
        assertThat(surveyCount).hasValue(5);
    }

    @Test
    void shouldEndAllCopiesAndLeaveNothingWhenInterrupted() {
        final Thread caller = Thread.currentThread();
        final HostsBackup.Copy copy = (groupId, addresses, file) -> {
            caller.interrupt();
            assertThatThrownBy(new CountDownLatch(1)::await).isInstanceOf(InterruptedException.class);
            return copy(groupId, addresses, file);
        };

        assertThatThrownBy(() -> new HostsBackup(new FileDisk(), () -> survey(1, 0), copy, () -> 0, note -> {})
                        .create(root.resolve("all")))
                .isInstanceOf(ClientException.class)
                .hasMessage("interrupted");

        assertThat(Thread.interrupted()).isTrue();
        assertThat(copied).containsExactly(0);
        assertThat(root).isEmptyDirectory();
    }

    @Test
    void shouldLeaveOutAGroupThatEndsBeforeItsCopy() {
        createWhileFirstGroupGoes(Inventory.EMPTY.withEnded(IntStream.of(0)), 1);

        assertThat(root.resolve("all/groups.txt")).hasContent("1 " + SHA_OF_NOTHING + "\nend\n");
    }

    /** Group 2 has split off and ended between two surveys. */
    @ParameterizedTest(name = "parent {0}")
    @ValueSource(ints = {0, 2})
    void shouldMissAnEndedGroupWhosePartLivesOn(final int parentId) {
        assertThatThrownBy(() -> createWhileFirstGroupGoes(Inventory.EMPTY.withEnded(IntStream.of(0, 2)), parentId))
                .hasMessageContainingAll("groups [0]", "run the backup again");
    }

    /** A lost group 0 has taken the ended id. A lost group 4 may be a part of the ended group. */
    @ParameterizedTest(name = "group {0}")
    @ValueSource(ints = {0, 4})
    void shouldMissAnEndedGroupWhenALaterOneIsLost(final int lostId) {
        final Inventory inventory =
                Inventory.EMPTY.withEnded(IntStream.of(0)).withReplicas(1, IntStream.of(lostId), true);

        assertThatThrownBy(() -> createWhileFirstGroupGoes(inventory, 1)).hasMessageContaining("groups [0]");
    }

    /** The backup begins with the groups 0 and 1, and ends with group 1 and the new child 3. */
    private void createWhileFirstGroupGoes(final Inventory inventory, final int parentId) {
        final List<Integer> voters = List.of(1);
        final long origin = new Descent(parentId, 5).origin().number();
        final HostSurvey first = survey(2, 0);
        final HostSurvey last = Surveys.of(
                inventory,
                List.of(
                        first.groups().get(1).get(0),
                        new ReplicaReport(3, 1, 1, 1, 5, 5, origin, voters, List.of(), false, voters, "")));
        failuresLeft.set(Integer.MAX_VALUE);
        create(() -> copied.isEmpty() ? first : last);
    }

    private List<Integer> copy(final int groupId, final String addresses, final Path file) {
        if (groupId == 0 && failuresLeft.getAndDecrement() > 0) {
            throw new ClientException("no answer");
        }
        assertThatCode(() -> Files.createFile(file)).doesNotThrowAnyException();
        copied.add(groupId);
        return children.apply(groupId);
    }

    private void create(final Supplier<HostSurvey> hosts) {
        new HostsBackup(new FileDisk(), hosts, this::copy, () -> 0, note -> {}).create(root.resolve("all"));
    }

    private static HostSurvey survey(final int groupCount, final int silentCount) {
        final List<Integer> voters = List.of(1, 2, 3);
        final List<ReplicaReport> replicas = IntStream.range(0, groupCount)
                .mapToObj(id -> new ReplicaReport(id, 1, 1, 1, 1, 1, 1, voters, List.of(), false, voters, ""))
                .toList();
        return new HostSurvey(
                List.of(new HostStatus(1, "one", 0, 0, 0, replicas)),
                Stream.generate(() -> "silent").limit(silentCount).toList());
    }
}
