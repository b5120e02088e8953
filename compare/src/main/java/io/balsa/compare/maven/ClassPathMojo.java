package io.balsa.compare.maven;

import io.balsa.compare.build.Recipe;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.apache.maven.artifact.DependencyResolutionRequiredException;
import org.apache.maven.plugin.AbstractMojo;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.plugins.annotations.ResolutionScope;
import org.apache.maven.project.MavenProject;
import org.jspecify.annotations.Nullable;

/** Writes the class path of a module that has JMH benchmarks, in its code or its tests. The goal {@code compare} runs this goal automatically. */
@Mojo(name = "classpath", requiresDependencyResolution = ResolutionScope.TEST, threadSafe = true)
public final class ClassPathMojo extends AbstractMojo {
    /** Name of the property that holds the path of the output file. */
    static final String FILE = Recipe.CLASS_PATH_FILE;

    private static final Object ONE_WRITER = new Object();

    @Parameter(defaultValue = "${project}", readonly = true, required = true)
    private @Nullable MavenProject project;

    /** File for the class path, one line per element. */
    @Parameter(property = FILE, required = true)
    private @Nullable String file;

    @Override
    public void execute() throws MojoExecutionException {
        if (project == null || file == null) {
            throw new MojoExecutionException("the property " + FILE + " names no file");
        }
        final List<Path> own = List.of(
                Path.of(project.getBuild().getOutputDirectory()),
                Path.of(project.getBuild().getTestOutputDirectory()));
        if (own.stream().noneMatch(classes -> Files.isRegularFile(classes.resolve("META-INF/BenchmarkList")))) {
            return;
        }
        try {
            final List<String> elements = project.getTestClasspathElements();
            synchronized (ONE_WRITER) {
                Files.write(
                        Path.of(file),
                        elements,
                        StandardCharsets.UTF_8,
                        StandardOpenOption.CREATE,
                        StandardOpenOption.APPEND);
            }
        } catch (final DependencyResolutionRequiredException | IOException e) {
            throw new MojoExecutionException("the class path cannot be written: " + e.getMessage(), e);
        }
    }
}
