package io.balsa.faults.ranges;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.faults.ranges.VersionChecker.Commit;
import java.util.List;
import org.junit.jupiter.api.Test;

class VersionCheckerTest {
    private static void check(final long beginNs, final long readVersion, final long version, final String read) {
        VersionChecker.check(
                List.of(
                        new Commit(10, 20, 4, 6, ListStep.parse("7+1")),
                        new Commit(beginNs, 40, readVersion, version, ListStep.parse("7+2"))),
                List.of(new ListCall(0, ListCall.Ending.OK, 50, 60, ListStep.parse(read))));
    }

    @Test
    void shouldAcceptEachOrderOfConcurrentCommits() {
        assertThatCode(() -> check(15, 4, 5, "7=2,9,1")).doesNotThrowAnyException();
        assertThatCode(() -> check(30, 6, 7, "7=1,2")).doesNotThrowAnyException();
    }

    @Test
    void shouldFindEachAnomaly() {
        assertThatThrownBy(() -> check(15, 4, 6, "7=1,2")).hasMessageContaining("one version");
        assertThatThrownBy(() -> check(30, 5, 7, "7=1,2")).hasMessageContaining("acknowledged before");
        assertThatThrownBy(() -> check(15, 4, 5, "7=1,2")).hasMessageContaining("after version 6");
    }
}
