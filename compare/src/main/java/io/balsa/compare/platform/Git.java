package io.balsa.compare.platform;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Runs git in one repository.
 *
 * <p>In a git hook, environment variables point to the git index of the new commit. This class removes these variables, because a checkout
 * of another commit would otherwise change that index.
 *
 * <p>The repository may belong to another user. Git normally refuses such a repository, because its hooks and settings could be dangerous.
 * This class turns that check off, because the class runs no hooks, and the caller already trusts the programs in the repository.
 *
 * <p>Threading: safe for several threads.
 */
public final class Git {
    private static final List<String> SETTINGS =
            List.of("safe.directory=*", "core.hooksPath=/dev/null", "log.showSignature=false");

    private final Path directory;
    private final Map<String, String> variables = new HashMap<>();

    /**
     * Selects a repository.
     *
     * @param directory the root of a work tree, or a directory below it
     */
    public Git(final Path directory) {
        this.directory = directory.toAbsolutePath().normalize();
    }

    /**
     * Returns this repository with the settings by which another one reaches its servers. A partial clone, LFS and submodules download during
     * a checkout. The settings may contain a token, so they are neither written to a file nor put on a command line.
     */
    public Git withAccessOf(final Git other) {
        final Git git = new Git(directory);
        final List<String[]> settings = Stream.of(other.ask(
                                "config",
                                "-z",
                                "--local",
                                "--includes",
                                "--get-regexp",
                                "^((http|credential|url)\\.|core\\.(sshcommand|askpass)$|lfs\\.(url|.*\\.access)$)")
                        .orElse("")
                        .split("\0", -1))
                .filter(setting -> !setting.isEmpty())
                .map(setting -> setting.split("\n", 2))
                .toList();
        // The user's own variables of this kind have the first numbers.
        int count = Integer.parseInt("0" + System.getenv().getOrDefault("GIT_CONFIG_COUNT", ""));
        for (final String[] setting : settings) {
            git.variables.put("GIT_CONFIG_KEY_" + count, setting[0]);
            git.variables.put("GIT_CONFIG_VALUE_" + count++, setting.length > 1 ? setting[1] : "true");
        }
        git.variables.put("GIT_CONFIG_COUNT", Integer.toString(count));
        return git;
    }

    /** Returns the output of a command; empty if git is not installed, if there is no repository, or if the command fails. */
    public Optional<String> ask(final String... arguments) {
        try {
            final Process process = start(false, arguments);
            final String output = outputOf(process);
            return process.waitFor() == 0 ? Optional.of(output) : Optional.empty();
        } catch (final IOException e) {
            return Optional.empty();
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    /**
     * Runs a command that changes the repository.
     *
     * @param problem text with which the exception's message starts if the command fails
     * @throws IOException if git is not installed or the command fails; the message contains git's output
     */
    public void carryOut(final String problem, final String... arguments) throws IOException, InterruptedException {
        final Process process = start(true, arguments);
        final String output = outputOf(process);
        if (process.waitFor() != 0) {
            throw new IOException(problem + ", git output="
                    + String.join(" | ", output.strip().lines().toList()));
        }
    }

    private Process start(final boolean keepErrors, final String... arguments) throws IOException {
        final List<String> command = new ArrayList<>(List.of("git", "-C", directory.toString()));
        SETTINGS.forEach(setting -> command.addAll(List.of("-c", setting)));
        command.addAll(List.of(arguments));
        final ProcessBuilder builder = OperatingSystem.CURRENT.process(command).redirectErrorStream(keepErrors);
        if (!keepErrors) {
            builder.redirectError(ProcessBuilder.Redirect.DISCARD);
        }
        builder.environment().keySet().removeAll(RepositoryVariables.NAMES);
        builder.environment().putAll(variables);
        return builder.start();
    }

    private static String outputOf(final Process process) throws IOException {
        process.getOutputStream().close();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    /** The environment variables that select a repository. Their names are read once from the installed git. */
    private static final class RepositoryVariables {
        static final List<String> NAMES = names();

        private static List<String> names() {
            try {
                return outputOf(new ProcessBuilder("git", "rev-parse", "--local-env-vars").start())
                        .lines()
                        .toList();
            } catch (final IOException e) {
                return List.of(); // Git is not installed. Each later git command reports this problem.
            }
        }
    }
}
