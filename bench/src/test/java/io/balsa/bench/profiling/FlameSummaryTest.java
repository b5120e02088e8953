package io.balsa.bench.profiling;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.compare.flames.ProfileEvent;
import io.balsa.compare.flames.Stacks;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class FlameSummaryTest {
    @Test
    void shouldCountEachSampleForOnePart() throws IOException {
        final Stacks stacks = Stacks.parse("""
                io/balsa/Node.work_[j];sun/nio/Net.write0_[j];write;tcp_sendmsg_[k] 30
                io/balsa/Node.work_[j];sun/nio/Net.write0_[j];__write 10
                io/balsa/Node.work_[j];bank/Ledger.apply_[i];java/util/TreeMap.get_[i] 25
                io/balsa/Node.work_[j] 20
                CompileBroker::compiler_thread_loop;page_fault_[k] 10
                VMThread::run 5
                """);

        assertThat(FlameSummary.of("leader", stacks, ProfileEvent.CPU, "bank.Ledger", List.of())
                        .lines()
                        .map(String::strip))
                .startsWith(
                        "leader: kernel 40.0%, state machine 25.0%, Balsa 20.0%, JIT compiler 10.0%, other 5.0%",
                        "40.0%  sun.nio.Net.write0", "25.0%  java.util.TreeMap.get");
        assertThat(FlameSummary.compilerShare(stacks)).isEqualTo(0.1);
    }

    @Test
    void shouldBlameTheKernelOnlyForAKnownSystemCall() throws IOException {
        final Stacks stacks = Stacks.parse("""
                io/balsa/Node.work_[j];Unsafe_SetMemory0;/usr/lib/x86_64-linux-gnu/libc.so.6 50
                io/balsa/Node.work_[j];Unsafe_CopyMemory0;/lib/ld-musl-x86_64.so.1 10
                io/balsa/Node.work_[j];write;/usr/lib/libc.so.6;/usr/lib/libc.so.6 20
                io/balsa/Node.work_[j];/usr/lib/libc.so.6;futex_wait_[k] 5
                /usr/lib/libc.so.6;io/balsa/Node.work_[j];__memset_avx2_unaligned_erms 15
                """);

        assertThat(FlameSummary.of("leader", stacks, ProfileEvent.CPU, "", List.of()))
                .contains("kernel 25.0%, state", "Balsa 15.0%", "C library or kernel 60.0%");
    }

    @Test
    void shouldCountAnAllocationForItsMethod() throws IOException {
        final Stacks stacks = Stacks.parse("bank/Ledger.apply_[j];byte[]_[k] 3\nbank/Ledger.apply_[j];long[]_[i] 1");

        assertThat(FlameSummary.of("alloc", stacks, ProfileEvent.ALLOC, "bank.Ledger", List.of()))
                .contains("kernel 0.0%, state machine 100.0%", "100.0%  bank.Ledger.apply");
    }

    @Test
    void shouldNameTheGarbageCollector() throws IOException {
        final Stacks stacks =
                Stacks.parse("GangWorker::run;G1RemSet::scan 1\nVMThread::run;VM_GenCollectForAllocation::doit 1");

        assertThat(FlameSummary.of("cpu", stacks, ProfileEvent.CPU, "", List.of()))
                .contains("100.0%  (garbage collector)");
    }

    @Test
    void shouldStateNoSharesWithoutSamples() {
        assertThat(FlameSummary.of("lock", new Stacks(), ProfileEvent.LOCK, "", List.of()))
                .isEmpty();
    }

    @Test
    void shouldWarnUnlessTheCodeIsKnownToBeWarm() {
        assertThat(FlameSummary.coldness(0.05, "wait")).isEmpty();
        assertThat(FlameSummary.coldness(0.06, "wait").get(0)).contains("COLD CODE", "6.0%", "wait");
        assertThat(FlameSummary.coldness(null, "wait").get(0)).contains("may be cold");
    }

    @Test
    void shouldListTheMethodsThatGainedAndLost() throws IOException {
        final String text = FlameSummary.difference(
                Stacks.parse("a/B.old 1\na/B.same 1"), Stacks.parse("a/B.fresh 7\na/B.same 7"), ProfileEvent.CPU);

        assertThat(text)
                .containsSubsequence("gained", "0.0% ->  50.0%  a.B.fresh", "lost", "50.0% ->   0.0%  a.B.old")
                .doesNotContain("same");
    }
}
