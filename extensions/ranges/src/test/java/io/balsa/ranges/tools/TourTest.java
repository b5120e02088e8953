package io.balsa.ranges.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.balsa.testing.Thorough;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TourTest {
    @Test
    @Thorough
    void shouldAnswerAllCallsLinearizablyThroughSplitsMovesAndAKill(@TempDir final Path folder) {
        try (Tour tour = new Tour(folder)) {
            assertEquals(0, tour.run(4));
        }
    }
}
