package io.balsa.compare.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class FlameLinksTest {
    @Test
    void shouldCallTheBuildsOldAndNew() {
        assertThat(FlameLinks.list(List.of("flames/put-cpu-A.html", "flames/put-cpu-B.html", "flames/put-A-cpu.html")))
                .contains("\"../flames/put-cpu-A.html\">flames/put-cpu, old<", ">flames/put-cpu, new<")
                .contains(">flames/put-A-cpu.html<");
    }
}
