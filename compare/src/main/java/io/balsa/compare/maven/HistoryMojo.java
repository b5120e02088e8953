package io.balsa.compare.maven;

import io.balsa.compare.HistoryVerb;
import java.io.IOException;
import java.nio.file.Path;
import org.apache.maven.plugin.AbstractMojo;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/** Shows the results of each compared commit, and which commits changed them. */
@Mojo(name = "history", aggregator = true)
public final class HistoryMojo extends AbstractMojo {
    @Parameter(defaultValue = "${session.executionRootDirectory}", readonly = true)
    private String root = "";

    /** Show only metrics whose name contains a match of this regular expression. */
    @Parameter(property = "benchmarks")
    private String benchmarks = "";

    /** Join the comparisons of all machines and JVMs by their ratios. */
    @Parameter(property = "versus.acrossMachines", defaultValue = "false")
    private boolean acrossMachines;

    @Override
    public void execute() throws MojoFailureException {
        try {
            CommandLine.populateCommand(
                            new HistoryVerb(Path.of(root)),
                            "--html",
                            "--across-machines=" + acrossMachines,
                            "--",
                            benchmarks)
                    .call();
        } catch (final IOException | ParameterException e) {
            throw new MojoFailureException(String.valueOf(e.getMessage()), e);
        }
    }
}
