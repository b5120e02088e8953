package io.balsa.ranges.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

class TourTest {
    @Test
    @EnabledIfSystemProperty(named = "balsa.thorough", matches = "true")
    void shouldAnswerAllCallsLinearizablyThroughSplitsMovesAndAKill(@TempDir final Path folder) {
        try (Tour tour = new Tour(folder)) {
            assertEquals(0, tour.run(4));
        }
    }
}
