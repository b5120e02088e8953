package io.balsa.compare.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class TextTablesTest {
    @Test
    void shouldAlignColumnsWhenCellsDifferInLength() {
        final Table table = new Table("Loads", "<name", "p50", "max")
                .row("one", "1.5", "200")
                .row("fifteen", "10.25", "3")
                .remarkRow("FAILED: rate missed", "two");

        assertThat(TextTables.render(table)).isEqualTo("""
            Loads
              name       p50  max
              one        1.5  200
              fifteen  10.25    3
              two      FAILED: rate missed
            """);
    }

    @Test
    void shouldContinueBelowWhenTheTerminalIsNarrow() {
        final Table table = new Table("Loads", "<name", "p50", "p99", "max", "<verdict")
                .row("one", "1.5", "7", "200", "as fast as before")
                .remarkRow("FAILED", "two")
                .remarkRow("no maximum", "ten", "2", "3");

        assertThat(TextTables.render(table, 16)).isEqualTo("""
            Loads
              name  p50  p99
              one   1.5    7
              two   FAILED
              ten     2    3

              name  max
              one   200
              ten   no maximum

              name  verdict
              one   as fast as before
            """);
    }

    @Test
    void shouldBreakALongTitleBetweenWords() {
        final Table table = new Table("Time of a command on the leader", "ms").row("1.5");

        assertThat(TextTables.render(table, 16)).startsWith("Time of a\ncommand on the\nleader\n");
    }

    @Test
    void shouldKeepTheRowsWholeWhenTheyHaveOnlyText() {
        final Table table = new Table("Facts", "<fact", "<value").row("kernel", "Linux 6.1");

        assertThat(TextTables.render(table, 10)).isEqualTo(TextTables.render(table, 80));
    }

    @Test
    void shouldRejectARowWhenCellsAreMissing() {
        assertThatThrownBy(() -> new Table("Loads", "a", "b").row("1"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("cells do not fit the columns: cells=1, columns=2");
    }
}
