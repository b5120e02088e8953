package io.balsa.node.replica.turn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.consensus.InvariantViolation;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class AgendaTest {
    private final List<Topic> visited = new ArrayList<>();
    private final Map<Topic, Long> quietTicks = new EnumMap<>(Topic.class);
    private long tick;
    private final Agenda agenda = new Agenda(
            (Schedule) Proxy.newProxyInstance(
                    Schedule.class.getClassLoader(),
                    new Class<?>[] {Schedule.class},
                    (proxy, method, arguments) ->
                            method.getReturnType() == long.class ? (Object) tick : (Object) false),
            true);

    @BeforeEach
    void addAllParts() {
        for (final Topic topic : Topic.values()) {
            agenda.add(topic, new Part() {
                @Override
                public int afterApply() {
                    visited.add(topic);
                    return 0;
                }

                @Override
                public long quietTicks(final long nowNs) {
                    return quietTicks.getOrDefault(topic, IDLE);
                }
            });
        }
        turn();
    }

    private long turn() {
        visited.clear();
        agenda.beforeDrain(0);
        agenda.afterApply();
        return agenda.endTurn(0, false);
    }

    @ParameterizedTest
    @EnumSource
    void shouldVisitOnlyAMarkedPartUntilItIsDone(final Topic topic) {
        quietTicks.put(topic, 0L);
        agenda.mark(topic);

        assertThat(List.of(turn(), turn())).containsOnly(0L);
        assertThat(visited).containsExactly(topic);
        quietTicks.clear();
        assertThat(turn()).isEqualTo(Part.IDLE);
        assertThat(agenda.isIdle()).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void shouldFailWhenAPartHasWorkWithoutAMark(final Topic topic) {
        quietTicks.put(topic, 0L);

        assertThatThrownBy(this::turn).isInstanceOf(InvariantViolation.class).hasMessageContaining("part=" + topic);
    }

    @Test
    void shouldKeepTheAlarmOfAPartThatItNoLongerVisits() {
        quietTicks.put(Topic.TIMERS, 9L);
        agenda.mark(Topic.TIMERS);
        assertThat(turn()).isEqualTo(9);

        tick = 4;
        assertThat(turn()).isEqualTo(5);
        assertThat(visited).isEmpty();

        quietTicks.clear();
        agenda.tick(0);
        assertThat(turn()).isEqualTo(Part.IDLE);
        assertThat(visited).containsExactly(Topic.values());
    }
}
