package io.balsa.compare.maven;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.maven.execution.MavenExecutionRequest;
import org.junit.jupiter.api.Test;

/** Both builds must have the profiles and modules that the user selected. */
class ProjectMojoTest {
    @Test
    void shouldBuildWithTheSameProfilesAndModules() {
        assertThat(ProjectMojo.selection(
                        ProjectMojo.names(List.of("jmh"), List.of("checks")),
                        List.of("parser", "benchmarks"),
                        MavenExecutionRequest.REACTOR_MAKE_UPSTREAM))
                .containsExactly("-Pjmh,!checks", "--projects=parser,benchmarks", "--also-make");
    }

    @Test
    void shouldBuildEverythingWhenNothingIsSelected() {
        assertThat(ProjectMojo.selection(List.of(), List.of(), "null")).isEmpty();
    }
}
