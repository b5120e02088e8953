package io.balsa.etcd.flags;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the services of a Compose file that run etcd. */
final class ComposeFile {
    private final Path folder;
    /** The variables that the file can use: those of {@code .env}, and of this process. */
    private final Map<String, String> variables = new HashMap<>();

    private ComposeFile(final Path file, final Map<String, String> environment) {
        folder = file.toAbsolutePath().resolveSibling("");
        if (Files.isRegularFile(folder.resolve(".env"))) {
            variables.putAll(VariableFile.read(folder.resolve(".env")));
        }
        variables.putAll(environment);
    }

    static List<EtcdLaunch> read(final Path file, final YamlValue services, final Map<String, String> environment) {
        final ComposeFile compose = new ComposeFile(file, environment);
        final Path override = Path.of(file.toString().replaceFirst("\\.ya?ml$", ".override$0"));
        if (!override.equals(file) && Files.exists(override)) {
            throw needsMerge(override.toString());
        }
        return services.fields().entrySet().stream()
                .filter(service -> compose.mentionsEtcd(service.getKey(), service.getValue()))
                .flatMap(service -> compose.launch(service.getKey(), service.getValue()).stream())
                .toList();
    }

    /** Other services are not read, so their files need not exist. */
    private boolean mentionsEtcd(final String name, final YamlValue service) {
        return name.contains("etcd")
                || Stream.of("image", "entrypoint", "command")
                        .flatMap(key -> service.at(key).texts().stream())
                        .anyMatch(text -> expand(text).matches("(?is)(.*[\\s/{-])?etcd.*"))
                || service.at("extends", "service").text().contains("etcd")
                || EtcdFlags.hasTypical(EtcdFlags.ofVariables(environment(service)));
    }

    private Optional<EtcdLaunch> launch(final String name, final YamlValue service) {
        if (service.at("extends").exists()) {
            throw needsMerge("the service that 'extends' names");
        }
        final EtcdLaunch launch = new EtcdLaunch();
        launch.paths.enterContainer(expand(service.at("working_dir").text("/")));
        for (final YamlValue file : service.at("env_file").items()) {
            launch.include(
                    folder.resolve(expand(file.at("path").text(file.text()))),
                    file.at("required").text().equals("false"));
        }
        launch.variables.putAll(environment(service));
        for (final YamlValue volume : service.at("volumes").items()) {
            launch.paths.mount(
                    expand(volume.text(volume.at("source").text() + ":"
                            + volume.at("target").text())),
                    folder);
        }
        final List<String> words = new ArrayList<>(words(service.at("entrypoint")));
        words.addAll(words(service.at("command")));
        return new StartCommand(launch)
                        .readContainer(name, expand(service.at("image").text()), words)
                ? Optional.of(launch)
                : Optional.empty();
    }

    private Map<String, String> environment(final YamlValue service) {
        final Map<String, String> pairs = service.at("environment").pairs(name -> "${" + name + "}");
        pairs.replaceAll((name, value) -> expand(value));
        return pairs;
    }

    private List<String> words(final YamlValue command) {
        return command.value() instanceof List
                ? command.texts().stream().map(this::expand).toList()
                : ShellText.words(expand(command.text()));
    }

    private String expand(final String text) {
        return ShellText.expand(text, variables);
    }

    private static IllegalArgumentException needsMerge(final String source) {
        return new IllegalArgumentException(
                "further settings are in " + source + "; translate the output of: docker compose config");
    }
}
