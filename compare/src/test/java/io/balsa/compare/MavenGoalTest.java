package io.balsa.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.compare.platform.SampleRepository;
import io.balsa.testing.Thorough;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the goal {@code compare} in Maven. The branch renames the benchmark, so no fork runs. A filtered resource shows what each build got. */
@Thorough
@Timeout(600)
class MavenGoalTest {
    @TempDir
    private Path plugins;

    @TempDir
    private Path folder;

    private SampleRepository repository;
    private SampleProject project;

    @BeforeEach
    void prepare() throws Exception {
        SampleProject.installPlugin(plugins);
        addLibraries(plugins.resolve("io/balsa/versus/test/versus-test.pom"));
        repository = SampleRepository.in(folder);
        project = new SampleProject(folder, plugins);
        project.write(".gitignore", "target\nlog");
        project.pom(
                ".",
                "<dependencies>" + SampleProject.JMH
                        + "</dependencies><profiles><profile><id>on</id><properties><profile>on</profile></properties>"
                        + "</profile><profile><id>filter</id><build><resources><resource><directory>src/main/resources</directory>"
                        + "<filtering>true</filtering></resource></resources></build></profile></profiles>",
                "");
        project.write("src/main/resources/seen", "${config} ${jvm} ${settings} ${profile} ${typed}");
    }

    @Test
    void shouldBuildEachSideWithItsOwnConfigurationAndFailWithoutAVerdict() throws Exception {
        configure("old", "");
        commit("old");
        configure("new", " -Pon");

        assertThat(maven("-Dtyped=new", "-s", "settings.xml")).isOne();

        assertThat(folder.resolve("log")).content().contains("CANNOT TELL", "-Dversus.cannotTell=warn");
        assertThat(seenByOld()).isEqualTo("old old old ${profile} new");
    }

    @Test
    void shouldNotLendAConfigurationToACommitWithoutOneAndAcceptAMissingVerdict() throws Exception {
        commit("old");
        configure("new", " -Pon -s settings.xml");
        repository.git().carryOut("not added", "add", "--all");

        assertThat(maven("-Dversus.cannotTell=warn")).isZero();

        assertThat(folder.resolve("log")).content().contains("CANNOT TELL").doesNotContain("not used");
        assertThat(seenByOld()).isEqualTo("${config} ${jvm} ${settings} ${profile} ${typed}");
        assertThat(maven("-Dversus.cannotTell=yes")).isOne();
        assertThat(folder.resolve("log")).content().contains("-Dversus.cannotTell: found=yes, expected=fail or warn");
    }

    /** Gives the plugin the libraries of this test, apart from those of Maven. */
    private static void addLibraries(final Path pom) throws IOException {
        final String libraries = Stream.of(
                        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"))
                                .split(File.pathSeparator, -1))
                .filter(jar -> jar.endsWith(".jar") && !jar.matches(".*(maven|plexus|sisu|inject|slf4j)[^/]*"))
                .map(jar -> "<dependency><groupId>lent</groupId><artifactId>"
                        + Path.of(jar).getFileName()
                        + "</artifactId><version>1</version><scope>system</scope><systemPath>" + jar
                        + "</systemPath></dependency>")
                .collect(Collectors.joining("", "<dependencies>", "</dependencies></project>"));
        Files.writeString(pom, Files.readString(pom).replace("</project>", libraries));
    }

    private void configure(final String side, final String more) throws IOException {
        project.write(".mvn/maven.config", ("-Dconfig=" + side + " -Dtyped=" + side + more).replace(' ', '\n'));
        project.write(".mvn/jvm.config", "-Djvm=" + side + "\n");
        project.write("settings.xml", """
                <settings><profiles><profile><id>%1$s</id><properties><settings>%1$s</settings></properties></profile></profiles>
                <activeProfiles><activeProfile>%1$s</activeProfile></activeProfiles></settings>""".formatted(side));
        benchmark(side);
    }

    private void benchmark(final String side) throws IOException {
        project.write(
                "src/main/java/demo/Bench.java",
                "package demo; public class Bench { @org.openjdk.jmh.annotations.Benchmark public void " + side
                        + "Work() {} }");
    }

    private void commit(final String side) throws Exception {
        benchmark(side);
        repository.git().carryOut("not added", "add", "--all");
        repository.commit(side);
    }

    private int maven(final String... options) throws Exception {
        final List<String> command = new ArrayList<>(List.of(
                "mvn",
                "-B",
                "-Dmaven.repo.local=" + plugins,
                "-Pfilter",
                "io.balsa:versus:test:compare",
                "-Dbase=HEAD",
                "-Dbenchmarks=Bench"));
        command.addAll(List.of(options));
        final ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().put("MAVEN_OPTS", "-XX:TieredStopAtLevel=1");
        return builder.directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile())
                .start()
                .waitFor();
    }

    /** Only the build of the commit is kept. */
    private String seenByOld() throws IOException {
        try (Stream<Path> files = Files.walk(folder.resolve(".versus/builds"))) {
            return Files.readString(files.filter(file -> file.endsWith("target/classes/seen"))
                    .findFirst()
                    .orElseThrow());
        }
    }
}
