package io.balsa.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.balsa.statemachine.SessionEnd;
import io.balsa.testing.Thorough;
import java.util.EnumSet;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The test kit runs services that know their clients and send events to them. */
class SessionsTest {
    @Thorough
    @Test
    void shouldEndSessionsInEachWay() {
        final Set<SessionEnd> seen = EnumSet.noneOf(SessionEnd.class);

        Simulated.cluster(() -> new Listening() {
                    @Override
                    public void onSessionClosed(final long sessionId, final SessionEnd reason) {
                        super.onSessionClosed(sessionId, reason);
                        seen.add(reason);
                    }
                })
                .commands(SessionsTest::name)
                .runs(3)
                .check();

        assertThat(seen).containsExactlyInAnyOrder(SessionEnd.values());
    }

    @Test
    void shouldNameTheCommandWhenItsEventIsRandom() {
        final String report = reportAbout(Simulated.cluster(() -> new Listening() {
                    @Override
                    String event(final String name, final long count) {
                        return name.equals("c") ? "c" + new Random().nextLong() : name;
                    }
                })
                .commands(SessionsTest::name));

        assertThat(report).startsWith("replicas differ after this command: c, index=");
        assertThat(report).containsPattern("\n  node \\d: \\d+, state hash .*, event hash ");
        assertThat(report).contains("\nfaults: none needed\n", "replay(1)");
    }

    @Thorough
    @Test
    void shouldReportAnExceptionAtTheEndOfASession() {
        final String report = reportAbout(Simulated.cluster(() -> new Listening() {
                    @Override
                    public void onSessionClosed(final long sessionId, final SessionEnd reason) {
                        throw new IllegalStateException("no such session");
                    }
                })
                .commands(SessionsTest::name));

        assertThat(report)
                .startsWith("the end of a session throws java.lang.IllegalStateException: no such session: id=");
    }

    private static String name(final Random random) {
        return String.valueOf((char) ('a' + random.nextInt(4)));
    }

    private static String reportAbout(final Simulated<?, ?, ?> cluster) {
        return String.valueOf(
                catchThrowableOfType(AssertionError.class, cluster::check).getMessage());
    }
}
