package io.balsa.compare.reach;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.balsa.compare.fork.ForkPlan;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ChoiceTest {
    private static final String HOT = "a/Log.append(I)V";
    private static final String OPEN = "a/Log.open()V";
    private static final String IDLE = "a/Log.repair()V";

    private final CodeChange change = new CodeChange(
            new LinkedHashSet<>(),
            new LinkedHashSet<>(),
            new LinkedHashSet<>(),
            new LinkedHashSet<>(),
            new LinkedHashSet<>(),
            new LinkedHashSet<>(),
            new ArrayList<>());
    private final Map<String, Trace> traces = new LinkedHashMap<>();
    private Optional<String> demand = Optional.empty();
    private boolean isComplete = true;

    @Test
    void shouldChooseTheCallersAndPutTheBusiestFirst() {
        change.edited().addAll(List.of(HOT, OPEN, IDLE));
        calls("B.loads", Map.of("a/Log.size()I", 9e9));
        calls("B.setup", Map.of(OPEN, 0.0));
        calls("B.rare", Map.of(HOT, 1.0));
        calls("B.busy", Map.of(HOT, 1e6, OPEN, 0.0));

        assertThat(scope().chosen())
                .containsExactly(
                        entry("B.busy", "it calls a.Log.append(int) and 1 more"),
                        entry("B.rare", "it calls a.Log.append(int)"),
                        entry("B.setup", "its setup calls a.Log.open()"));
        assertThat(scope().lines(1))
                .containsExactly(
                        "1 of 4 benchmarks ran; 3 were planned; chosen because they run the changed code",
                        "not measured, because none of them called these changed methods: a.Log.repair()",
                        "not measured, because only a setup called these changed methods: a.Log.open()");
        assertThat(scope().needsNoFork()).isFalse();
    }

    @Test
    void shouldChooseABenchmarkWhoseTraceProvesNothing() {
        change.removed().add(HOT);
        change.reshaped().add("a/Row");
        traces.put("B.failed", Trace.unknown("its trial run failed"));
        traces.put("B.opaque", new Trace(Map.of(), Set.of(), Set.of("a/Log"), ""));
        traces.put("B.fields", new Trace(Map.of(), Set.of("a/Row"), Set.of(), ""));
        traces.put("B.other", new Trace(Map.of(), Set.of("a/Log"), Set.of("a/Other"), ""));

        assertThat(scope().chosen())
                .containsExactly(
                        entry("B.failed", "its trial run failed"),
                        entry("B.opaque", "it loads a.Log, whose calls are unknown"),
                        entry("B.fields", "it loads a.Row, which has changed outside its methods"));
    }

    @Test
    void shouldChooseAllWhenTheEffectIsUnknownOrTheUserAsks() {
        calls("B.one", Map.of());
        assertThat(scope().needsNoFork()).isTrue();
        assertThat(scope().lines(0)).containsExactly("0 of 1 benchmark ran; the builds have the same code");

        change.unknowns().add("the JDKs differ");
        assertThat(scope().chosen()).containsValue("any benchmark may be affected, because the JDKs differ");

        change.unknowns().clear();
        demand = Optional.of("chosen by name");
        assertThat(scope().chosen()).containsValue("chosen by name");
        assertThat(scope().needsNoFork()).isFalse();
    }

    @Test
    void shouldNotClearAnEditWhenABenchmarkWasNotCompared() {
        calls("B.one", Map.of());
        isComplete = false;
        change.added().add("a/B.renamed()V");
        assertThat(scope().needsNoFork()).isTrue();

        change.edited().add(HOT);
        assertThat(scope().needsNoFork()).isFalse();
    }

    private void calls(final String benchmark, final Map<String, Double> rates) {
        traces.put(benchmark, new Trace(rates, Set.of("a/Log"), Set.of(), ""));
    }

    private Scope scope() {
        final List<ForkPlan> plans = traces.keySet().stream()
                .map(key -> ForkPlan.parse(key, 1, 1, 1))
                .toList();
        return new Choice(change, traces).scope(new Request(plans, plans.size(), isComplete, demand));
    }
}
