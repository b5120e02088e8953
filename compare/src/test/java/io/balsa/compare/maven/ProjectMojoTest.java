package io.balsa.compare.maven;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.util.List;
import org.apache.maven.execution.DefaultMavenExecutionRequest;
import org.apache.maven.execution.MavenExecutionRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Both builds must have the options that the user typed, and none that belong to the work tree. */
class ProjectMojoTest {
    private final MavenExecutionRequest request = new DefaultMavenExecutionRequest()
            .setActiveProfiles(List.of("jmh", "fast"))
            .setInactiveProfiles(List.of("checks"))
            .setSelectedProjects(List.of("parser", "benchmarks"))
            .setMakeBehavior(MavenExecutionRequest.REACTOR_MAKE_UPSTREAM);

    @Test
    void shouldBuildWithTheSameProfilesAndModules() {
        assertThat(ProjectMojo.selection(
                        request.setPom(new File("jmh.xml")), TypedOptions.of("", List.of(), List.of())))
                .containsExactly("-Pjmh,fast,!checks", "--projects=parser,benchmarks", "-am", "-f", "jmh.xml");
    }

    @Test
    void shouldLeaveTheConfigurationOfTheWorkTreeToEachCommit() {
        final TypedOptions options = TypedOptions.of(
                "Launcher -Pjmh versus:compare",
                List.of("-P", "jmh,-checks", "--projects=parser,benchmarks", "--also-make", "-o"),
                List.of("fast"));

        assertThat(ProjectMojo.selection(request.setOffline(true), options)).containsExactly("-Pjmh");
    }

    @ParameterizedTest
    @CsvSource({
        "-Dsizes=1, -Dsize=3, false",
        "-o, -D size=3, false",
        "-o, --define=size, false",
        "-Dsize=3, -Dsize=3, true",
        "--define size=1, -B -Dsize=3, true",
        "-Dsize=1, -Dsizes=3, true"
    })
    void shouldHandOnAPropertyUnlessOnlyTheWorkTreeSetsIt(
            final String typed, final String configured, final boolean isShared) {
        assertThat(TypedOptions.of(typed, List.of(configured), List.of()).appliesToBoth("-Dsize"))
                .isEqualTo(isShared);
    }

    @Test
    void shouldBuildEverythingWhenNothingIsSelected() {
        assertThat(ProjectMojo.selection(new DefaultMavenExecutionRequest(), TypedOptions.of("", List.of(), List.of())))
                .isEmpty();
    }
}
