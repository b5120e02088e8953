package io.balsa.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.codec.EntryType;
import io.balsa.codec.TermStart;
import io.balsa.gateway.ring.EgressRing;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Nodes with different limits for sent responses must store the same data. */
class ResponseLimitTest {
    private static final int MUCH = 400;
    private static final int LITTLE = 50;

    private final TestLog log = new TestLog();
    private final EgressRing egress = new EgressRing(1 << 14);
    private final EgressLog out = new EgressLog();

    @Test
    void shouldStoreTheSameWithDifferentLimitsForSentResponses() {
        final long session = log.open(TestLog.GATEWAY_ID, 64, 8, 2000, 200);
        log.open(TestLog.GATEWAY_ID, 64, 8, 2000, 0);
        for (int sequence = 1; sequence <= 30; sequence++) {
            log.command(session, sequence, 0, "large " + 10 * sequence);
        }

        final ApplyAgent first = replica(MUCH);
        final ApplyAgent second = replica(LITTLE);
        apply(first);
        apply(second);

        assertThat(first.state().stateHash()).isEqualTo(second.state().stateHash());
        assertThat(first.state().sessions().sessionCount())
                .isEqualTo(second.state().sessions().sessionCount());
    }

    @Test
    void shouldReportAStoredResponseThatTheNodeCannotSend() {
        final int tooLarge = egress.maxResponseBytes() + 1;
        final long session = log.open(TestLog.GATEWAY_ID, 64, 8, 0, 2 * tooLarge);
        log.command(session, 1, 0, "large " + tooLarge);
        log.command(session, 1, 0, "large " + tooLarge);
        log.command(session, 2, 0, "large 10");
        final ApplyAgent agent = replica(LITTLE);
        agent.respond(true);

        apply(agent);

        assertThat(out.take(egress))
                .containsExactly(
                        "opened 1 for 77,5,51 window 64",
                        "1/1 RESPONSE_TOO_LARGE",
                        "1/1 RESPONSE_TOO_LARGE",
                        "1/2 OK xxxxxxxxxx");
    }

    @Test
    void shouldUseItsOwnSettingWhenTheLogHasNoLimit() {
        final long session = log.open(TestLog.GATEWAY_ID, 64, 8, 0, 0);
        log.command(session, 1, 0, "large 100");
        final ApplyAgent agent = replica(LITTLE);
        agent.respond(true);

        apply(agent);

        assertThat(agent.state().sessions().replyBytes()).isEqualTo(SessionTable.SHORT_REPLY_BYTES);
        assertThat(out.take(egress)).contains("1/1 RESPONSE_TOO_LARGE");
    }

    @Test
    void shouldStoreTheSameWhenTheLogStartsWithALimit() {
        final byte[] origin = new byte[TermStart.LENGTH];
        TermStart.encode(5, new UnsafeBuffer(origin), 0);
        log.append(EntryType.NO_OP, origin);
        final long session = log.open(TestLog.GATEWAY_ID, 64, 8, 0, 0);
        log.command(session, 1, 0, "large 100");
        log.open(TestLog.GATEWAY_ID, 64, 8, 0, -90);
        log.command(session, 2, 0, "large 100");
        final ApplyAgent agent = replica(LITTLE);
        agent.respond(true);

        apply(agent);

        assertThat(out.take(egress)).contains("2/1 OK " + "x".repeat(100), "2/2 RESPONSE_TOO_LARGE");
    }

    @Test
    void shouldIgnoreAConditionalLimitWhenTheLogHasNone() {
        final long session = log.open(TestLog.GATEWAY_ID, 64, 8, 0, -MUCH);
        log.command(session, 1, 0, "large 100");
        final ApplyAgent agent = replica(LITTLE);
        agent.respond(true);

        apply(agent);

        assertThat(out.take(egress)).contains("1/1 RESPONSE_TOO_LARGE");
    }

    private ApplyAgent replica(final int maxResponseLength) {
        return new ApplyAgent(
                log.cursor(),
                new JournalMachine(),
                new SessionTable(0),
                TestLog.NO_MEMBERSHIPS,
                new ReadQueue(1024, 32),
                egress,
                TestLog.GATEWAY_ID,
                1,
                maxResponseLength);
    }

    private void apply(final ApplyAgent agent) {
        agent.onCommit(log.lastIndex());
        while (agent.appliedIndex() < log.lastIndex()) {
            agent.doWork();
        }
    }
}
