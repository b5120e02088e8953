package io.balsa.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.balsa.statemachine.CommittedCommand;
import io.balsa.testing.Slow;
import io.balsa.testing.Thorough;
import io.balsa.typed.Codec;
import io.balsa.typed.Codecs;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The test kit upgrades nodes to a new build of a service, and finds the usual mistakes in that build. */
@Slow
class UpgradeTest {
    /** Knows the new name {@code new}. */
    private static class Newer extends Counters {
        @Override
        public int commandVersion() {
            return 1;
        }

        @Override
        public Codecs<String, String, Long> codecs() {
            return super.codecs().needing(name -> name.equals("new") ? 1 : 0);
        }
    }

    @Test
    @Thorough
    void shouldAcceptANewBuildThatWaitsForItsVersion() {
        Simulated.cluster(() -> new Newer() {
                    @Override
                    public Long apply(final String name, final CommittedCommand entry) {
                        if (entry.version() > 0) {
                            counts.merge(name, 1L, Long::sum);
                        }
                        return super.apply(name, entry);
                    }
                })
                .commands(UpgradeTest::name)
                .upgradedFrom(Counters::new)
                .check();
    }

    @Test
    void shouldGiveTheModelOnlyCommandsThatAllNodesCanApply() {
        Simulated.cluster(Newer::new)
                .commands(UpgradeTest::name)
                .upgradedFrom(Counters::new)
                .model(() -> {
                    final Map<String, Long> counts = new HashMap<>();
                    return name -> counts.merge(name, 1L, Long::sum);
                })
                .runs(3)
                .check();
    }

    @Test
    void shouldNameTheCommandWhenTheNewBuildAppliesItDifferentlyAtOnce() {
        final String report = reportAbout(Simulated.cluster(() -> new Counters() {
                    @Override
                    long step(final String name) {
                        return name.equals("b") ? 2 : 1;
                    }
                })
                .commands(UpgradeTest::name)
                .upgradedFrom(Counters::new));

        assertThat(report).startsWith("replicas differ after this command: b, index=");
        assertThat(report).containsPattern("\n  node \\d, previous build: \\d+, ");
        assertThat(report).contains("before its commandVersion is active\nfaults: none needed\n", "replay(1)");
    }

    @Thorough
    @Test
    void shouldReportASnapshotThatThePreviousBuildCannotLoad() {
        final String report = reportAbout(Simulated.cluster(() -> new Counters() {
                    @Override
                    public byte[] save() {
                        return Codec.STRING.encode("2" + Codec.STRING.decode(super.save()));
                    }

                    @Override
                    public void load(final byte[] state) {
                        final String text = Codec.STRING.decode(state);
                        super.load(text.startsWith("2") ? Codec.STRING.encode(text.substring(1)) : state);
                    }
                })
                .commands(UpgradeTest::name)
                .upgradedFrom(() -> new Counters() {
                    @Override
                    public void load(final byte[] state) {
                        if (Codec.STRING.decode(state).startsWith("2")) {
                            throw new IllegalArgumentException("unknown format");
                        }
                        super.load(state);
                    }
                }));

        assertThat(report)
                .startsWith("loading a snapshot of the new build throws java.lang.IllegalArgumentException: unknown");
    }

    /** Otherwise, an old node stops at the first entry with a time, and the report suspects Balsa. */
    @Test
    void shouldRejectAClockThatStartsBeforeThePreviousBuildIsGone() {
        final Simulated<String, String, Long> timed =
                Simulated.cluster(Ticking::new).commands(UpgradeTest::name);

        assertThatThrownBy(() -> timed.upgradedFrom(Counters::new))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageEndingWith("raise commandVersion, and return it from timedSince");
        assertThatCode(() -> timed.upgradedFrom(Ticking::new)).doesNotThrowAnyException();
    }

    private static String name(final Random random) {
        return random.nextInt(10) == 0 ? "new" : String.valueOf((char) ('a' + random.nextInt(4)));
    }

    private static String reportAbout(final Simulated<?, ?, ?> cluster) {
        return String.valueOf(
                catchThrowableOfType(AssertionError.class, cluster::check).getMessage());
    }
}
