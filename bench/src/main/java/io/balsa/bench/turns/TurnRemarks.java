package io.balsa.bench.turns;

import io.balsa.bench.load.Outcomes;
import io.balsa.bench.measure.MeasuredLoad;
import io.balsa.bench.probe.Disturbance;
import io.balsa.bench.probe.Warmup;
import io.balsa.bench.probe.WarmupRecord;
import io.balsa.bench.result.Remarks;
import io.balsa.compare.report.Format;
import io.balsa.rig.machine.ProcessUse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Collects what has distorted measured turns: a busy machine, code that was not warm, or rejections. */
public final class TurnRemarks {
    private final List<Disturbance> disturbances = new ArrayList<>();
    private final List<WarmupRecord> warmups = new ArrayList<>();
    private final Map<String, Outcomes> outcomes = new TreeMap<>();
    private ProcessUse measured = ProcessUse.NONE;

    /** Starts without turns. */
    public TurnRemarks() {}

    void add(final WarmupRecord warmup) {
        warmups.add(warmup);
    }

    /** Adds a measured turn. */
    public void add(final String arm, final MeasuredLoad turn) {
        outcomes.merge(arm, turn.sent().outcomes(), Outcomes::plus);
        Stream.ofNullable(turn.disturbance()).forEach(disturbances::add);
        measured = measured.plus(turn.used().processes());
    }

    /** Returns the remarks, one line each. */
    public List<String> lines() {
        final List<String> remarks = new ArrayList<>();
        Remarks.ofLoads(disturbances).forEach(remark -> remarks.add("the machine was busy: " + remark));
        final List<String> cold = warmups.stream()
                .flatMap(warmup -> Stream.ofNullable(warmup.remark()))
                .toList();
        if (!cold.isEmpty()) {
            remarks.add(cold.size() + " of " + warmups.size() + " clusters were not warm: " + cold.get(0));
        }
        final Double share = measured.compilerShare();
        if (share != null && Warmup.isCold(share)) {
            remarks.add("the compiler used " + Format.share(share) + " of the processor time in the measured turns");
        }
        if (outcomes.values().stream().anyMatch(arm -> arm.rejected() > 0)) {
            final StringJoiner shares = new StringJoiner(", ", "the rates include rejected operations: ", "");
            outcomes.forEach((name, arm) -> shares.add(name + " " + arm.share(arm.rejected())));
            remarks.add(shares.toString());
        }
        return remarks;
    }
}
