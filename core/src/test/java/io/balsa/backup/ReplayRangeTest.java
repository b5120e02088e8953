package io.balsa.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.codec.ClockLag;
import io.balsa.codec.EntryFrame;
import io.balsa.codec.EntryType;
import io.balsa.codec.sbe.entry.MessageHeaderEncoder;
import io.balsa.codec.sbe.entry.TimeEntryEncoder;
import io.balsa.disk.SimDisk;
import io.balsa.kv.KvStateMachine;
import io.balsa.node.restore.LogReplay;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplayRangeTest {
    @ParameterizedTest
    @CsvSource({"0, 1", "500, 1", "501, 0"})
    void shouldEndAtTheTimeOfDayWhenTheClockLags(final long lagMs, final long appliedIndex) {
        final UnsafeBuffer frame = new UnsafeBuffer(new byte[EntryFrame.HEADER_LENGTH + ClockLag.END]);
        final UnsafeBuffer payload = new UnsafeBuffer(frame, EntryFrame.HEADER_LENGTH, ClockLag.END);
        new TimeEntryEncoder()
                .wrapAndApplyHeader(payload, 0, new MessageHeaderEncoder())
                .timeMs(1_000);
        try (LogReplay replay = new LogReplay(new SimDisk(), new KvStateMachine())) {
            new ReplayRange(replay, 1, 1_500).onEntry(1, 1, EntryType.TIME, frame, 0, ClockLag.put(payload, lagMs));

            assertThat(replay.appliedIndex()).isEqualTo(appliedIndex);
        }
    }
}
