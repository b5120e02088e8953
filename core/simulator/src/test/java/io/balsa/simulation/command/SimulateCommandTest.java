package io.balsa.simulation.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SimulateCommandTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --speed 1                             | Unknown options: '--speed'
            --seed                                | Missing required parameter for option '--seed'
            --seed x                              | is not a long
            --seeds 0                             | seeds=0, min=1
            --minutes 0                           | minutes out of range
            --nodes 0                             | nodes=0, min=1
            --hosts 10,1                          | hosts=1, min=
            --plan none-such                      | none-such
            --mutation a --seed 1                 | takes no --seed
            --mutations --intensity 2             | takes no --intensity
            --faults 1 --seed 1                   | needs --seed and --plan
            --faults x --seed 1 --plan storm      | faults=x
            --faults 99999 --seed 1 --plan storm  | 99999
            """)
    void shouldRefuseABadArgumentBeforeItRuns(final String line, final String cause) throws Exception {
        final ByteArrayOutputStream said = new ByteArrayOutputStream();
        final PrintStream err = System.err;
        System.setErr(new PrintStream(said, true, UTF_8));
        try {
            assertThat(SimulateCommand.run(line.split(" ", -1), System.out)).isEqualTo(2);
        } finally {
            System.setErr(err);
        }

        assertThat(said.toString(UTF_8)).contains(cause).doesNotContain("Exception");
    }
}
