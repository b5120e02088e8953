package io.balsa.kv.tools.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.balsa.node.Member;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MonitoringPortsTest {
    private static final Member FIRST = new Member(1, "127.0.0.1", 21_000, 21_001);
    private static final Member SECOND = new Member(2, "127.0.0.1", 21_002, 21_003);

    @Test
    void shouldGiveEachMemberAPortAboveAllOthers() {
        final MonitoringPorts ports = MonitoringPorts.NONE.with(List.of(FIRST, SECOND));

        assertThat(ports.of(1)).isGreaterThan(21_003);
        assertThat(ports.of(2)).isGreaterThan(ports.of(1)).isEqualTo(ports.highest());
        assertThat(ports.of(3)).isZero();
    }

    @Test
    void shouldKeepThePortsOfRemainingMembers() {
        final MonitoringPorts ports = MonitoringPorts.parse("1=21010,2=21011").with(List.of(SECOND));

        assertThat(ports).hasToString("2=21011");
    }

    @Test
    void shouldGiveNoPortsWhenTheMembersUseTheLastOnes() {
        final Member last = new Member(1, "127.0.0.1", 65_534, 65_535);

        assertThat(MonitoringPorts.NONE.with(List.of(last))).isEqualTo(MonitoringPorts.NONE);
    }

    @Test
    void shouldReadItsOwnText() {
        final MonitoringPorts ports = MonitoringPorts.parse("10=21010,2=21011");

        assertThat(ports).hasToString("2=21011,10=21010");
        assertThat(MonitoringPorts.parse(ports.toString())).isEqualTo(ports);
        assertThat(MonitoringPorts.parse("")).isEqualTo(MonitoringPorts.NONE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"21010", "1=", "=21010", "one=21010", "1=21010,"})
    void shouldRejectTextWhenAPartIsNotAnIdAndAPort(final String text) {
        assertThatIllegalArgumentException().isThrownBy(() -> MonitoringPorts.parse(text));
    }
}
