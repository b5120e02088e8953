package io.balsa.compare.maven;

import io.balsa.compare.HistoryVerb;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.AbstractMojo;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/** Shows the results of each compared commit, and which commits changed them. */
@Mojo(name = "history", aggregator = true)
public final class HistoryMojo extends AbstractMojo {
    @Parameter(defaultValue = "${session}", readonly = true, required = true)
    private @Nullable MavenSession session;

    /** Show only metrics whose name contains a match of this regular expression. */
    @Parameter(property = "benchmarks")
    private String benchmarks = "";

    /** Join the comparisons of all machines and JVMs by their ratios. */
    @Parameter(property = "versus.acrossMachines", defaultValue = "false")
    private boolean acrossMachines;

    @Override
    public void execute() throws MojoFailureException {
        final MavenSession here = Objects.requireNonNull(session);
        try {
            for (final String flag : ProjectMojo.typed(here).keySet()) {
                if (!flag.matches("--benchmarks|--across-machines")) {
                    getLog().warn(ProjectMojo.PROPERTIES.translate(
                            "not used, because history runs no benchmark: " + flag));
                }
            }
            CommandLine.populateCommand(
                            new HistoryVerb(Path.of(here.getExecutionRootDirectory())),
                            "--html",
                            "--across-machines=" + acrossMachines,
                            "--",
                            benchmarks)
                    .call();
        } catch (final IOException | ParameterException | IllegalArgumentException e) {
            throw new MojoFailureException(String.valueOf(e.getMessage()), e);
        }
    }
}
