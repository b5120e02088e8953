package io.balsa.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.apply.progress.OpenWork;
import io.balsa.gateway.ring.EgressHandler;
import io.balsa.gateway.ring.EgressRing;
import java.lang.reflect.Proxy;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BacklogTest {
    private static final long LOOK_NS = 250_000_000L;

    private final TestLog log = new TestLog();
    private final EgressRing egress = new EgressRing(4096);
    private final ApplyAgent agent = newAgent(1);
    private long nowNs;

    private ApplyAgent newAgent(final int batchLimit) {
        return new ApplyAgent(
                log.cursor(),
                new JournalMachine(),
                new SessionTable(0),
                (index, buffer, offset, length) -> {},
                new ReadQueue(1024, 32),
                egress,
                TestLog.GATEWAY_ID,
                batchLimit,
                100);
    }

    @Test
    void shouldSendNoticesOnlyWhileOldEntriesAreApplied() {
        commitEntries();

        assertThat(noticesIn(5, agent::doWork)).isEqualTo(4);
        assertThat(noticesIn(5, () -> {})).isZero();
    }

    @Test
    void shouldSendNoticesDuringASplitAsLongAsTheFollowersWork() {
        agent.owned.state.progress.mark(OpenWork.SPLIT);

        assertThat(noticesIn(200, () -> agent.backlog().onOthersWork())).isEqualTo(200);
        assertThat(noticesIn(5, () -> {})).isZero();
    }

    @Test
    void shouldSendNoNoticeForASplitWithoutABacklog() {
        agent.owned.state.progress.mark(OpenWork.SPLIT);

        assertThat(noticesIn(5, () -> {})).isZero();
    }

    /** Each look at the clock uses up an ordinary turn. */
    @ParameterizedTest
    @CsvSource({"true, 20", "false, 3"})
    void shouldLengthenTheTurnsOfAReplicaThatIsBehindOnlyOnAnApplyThread(
            final boolean hasThread, final long appliedIndex) {
        commitEntries();
        final ApplyAgent slow = newAgent(100);
        slow.onCommit(log.lastIndex());
        slow.limitTime(new AtomicLong()::incrementAndGet, 1);
        final ApplyPool pool = new ApplyPool(slow.memory(), 1, 32);
        final ApplyTurns turns = hasThread ? slow.runOn(pool) : null;

        for (int look = 1; look <= 3; look++) {
            assertThat(slow.appliedIndex()).isEqualTo(look - 1);
            slow.backlog().tick(look * LOOK_NS);
            if (hasThread) {
                turns.lend();
                pool.threads().get(0).doWork();
                turns.takeBack();
            } else {
                slow.doWork();
            }
        }

        assertThat(slow.appliedIndex()).isEqualTo(appliedIndex);
    }

    private void commitEntries() {
        while (log.lastIndex() < 20) {
            log.open(1, 100);
        }
        agent.onCommit(log.lastIndex());
    }

    /** The agent sends no replies, so each record on the ring is a notice. */
    private int noticesIn(final int looks, final Runnable work) {
        final EgressHandler ignoring = (EgressHandler) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {EgressHandler.class}, (proxy, method, arguments) -> null);
        int count = 0;
        for (int look = 0; look < looks; look++) {
            work.run();
            nowNs += LOOK_NS;
            agent.backlog().tick(nowNs);
            count += egress.poll(ignoring, 10);
        }
        return count;
    }
}
