package io.balsa.compare.build;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.compare.platform.SampleRepository;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which libraries of the repository are built with a project. No POM is committed. */
class MavenReactorTest {
    private static final String NEEDS =
            "<dependencies><dependency><artifactId>lib</artifactId></dependency></dependencies>";

    @TempDir
    private Path folder;

    @BeforeEach
    void prepare() throws Exception {
        SampleRepository.in(folder);
        write("lib", "<project><artifactId>lib</artifactId></project>");
        write("template", "<project><#if name>");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                NEEDS,
                "<profiles><profile>" + NEEDS + "</profile></profiles>",
                "<dependencies><dependency><artifactId ><![CDATA[lib]]><!-- ours --></artifactId></dependency></dependencies>",
                "<name>S&oslash;ren</name>" + NEEDS
            })
    void shouldBuildALibraryThatTheProjectNeeds(final String content) throws IOException {
        write(
                "jmh",
                "<?xml version='1.0'?>\n<!-- A licence. -->\n<project xmlns='http://maven.apache.org/POM/4.0.0'><artifactId>jmh</artifactId>"
                        + content + "</project>");

        assertThat(MavenReactor.withLibraries(folder.resolve("jmh")).orElseThrow())
                .content()
                .contains("lib");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<!-- " + NEEDS + " -->",
                "<dependencyManagement>" + NEEDS + "</dependencyManagement>",
                "<build><plugins><plugin>" + NEEDS + "</plugin></plugins></build>",
                "<modules><module>../lib</module></modules>" + NEEDS
            })
    void shouldAddNoLibraryThatTheProjectOnlyMentionsOrContains(final String content) throws IOException {
        write("jmh", "<project><artifactId>jmh</artifactId>" + content + "</project>");

        assertThat(MavenReactor.withLibraries(folder.resolve("jmh"))).isEmpty();
    }

    @Test
    void shouldFollowTheEncodingOfAPomAndOpenNoOtherFile() throws IOException {
        final Path other = Files.writeString(folder.resolve("other"), "other");
        final Path pom = Files.writeString(
                folder.resolve("pom.xml"),
                "<?xml version='1.0' encoding='UTF-16'?><!DOCTYPE project [<!ENTITY e SYSTEM '" + other.toUri()
                        + "'>]><project><artifactId>own&e;</artifactId></project>",
                StandardCharsets.UTF_16);

        assertThat(Pom.read(pom).orElseThrow().name()).isEqualTo("own");
    }

    private void write(final String project, final String pom) throws IOException {
        Files.writeString(Files.createDirectories(folder.resolve(project)).resolve("pom.xml"), pom);
    }
}
