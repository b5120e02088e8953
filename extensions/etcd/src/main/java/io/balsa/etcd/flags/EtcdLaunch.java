package io.balsa.etcd.flags;

import io.balsa.disk.PathText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** How one etcd process is started. The reader of a file fills it in. */
final class EtcdLaunch {
    /** The flags that an image or kubeadm sets. Variables override them, and arguments override both. */
    final Map<String, String> defaults = new HashMap<>();

    final Map<String, String> variables = new LinkedHashMap<>();
    final List<String> arguments = new ArrayList<>();
    /** The flags in etcd's YAML file. */
    final Map<String, String> settings = new HashMap<>();

    final EtcdPaths paths = new EtcdPaths();
    /** What the reader could not find out. */
    final List<String> warnings = new ArrayList<>();

    /** Sources of variables that were not read. */
    final List<String> missingSources = new ArrayList<>();

    Map<String, String> flags() {
        final Map<String, String> flags = new TreeMap<>(defaults);
        flags.putAll(givenFlags());
        return flags;
    }

    boolean hasSettings() {
        final Map<String, String> flags = givenFlags();
        // Clients of etcd have variables such as ETCD_CERT_FILE, too, but together with others.
        return EtcdFlags.hasTypical(flags)
                || Stream.of("name", "data-dir", EtcdFlags.CONFIG_FILE).anyMatch(flags::containsKey)
                || (!flags.isEmpty() && flags.keySet().stream().allMatch(EtcdFlags::isKnown));
    }

    private Map<String, String> givenFlags() {
        final Map<String, String> flags = EtcdFlags.ofVariables(variables);
        flags.putAll(EtcdFlags.ofArguments(arguments));
        flags.putAll(settings);
        flags.values().removeIf(String::isEmpty);
        return flags;
    }

    /** Warns of missing sources. Refuses if the addresses are probably in one of them. */
    void checkSources(final Map<String, String> overrides) {
        if (missingSources.isEmpty()) {
            return;
        }
        final String text = "some variables are not available here: sources=" + missingSources
                + "; translate a file with these variables, or add their flags after --";
        if (Stream.concat(givenFlags().keySet().stream(), overrides.keySet().stream())
                .noneMatch(flag -> flag.matches("initial-cluster|.*advertise-.*|config-file"))) {
            throw new IllegalArgumentException(text);
        }
        warnings.add(text);
    }

    /** Replaces all flags by those in the file of {@code --config-file}, as etcd does. The command line can name a copy of that file. */
    void followConfigFile(final Map<String, String> overrides) {
        final Map<String, String> given = givenFlags();
        final String named = given.remove(EtcdFlags.CONFIG_FILE);
        final String copy = overrides.getOrDefault(EtcdFlags.CONFIG_FILE, "");
        if (!copy.isEmpty()) {
            given.putAll(overrides);
            given.remove(EtcdFlags.CONFIG_FILE);
            replaceFlags(PathText.parse(copy), given.keySet());
        } else if (named != null) {
            replaceFlags(paths.onHost(named), given.keySet());
        }
    }

    private void replaceFlags(final Path file, final Set<String> ignored) {
        if (!ignored.isEmpty()) {
            warnings.add("like etcd, uses only the file of --config-file: ignored=" + ignored);
        }
        List.of(defaults, variables, settings).forEach(Map::clear);
        arguments.clear();
        InputFile.parse(file, YamlValue::documents).stream()
                .limit(1)
                .map(EtcdFlags::ofYaml)
                .forEach(settings::putAll);
        if (!hasSettings()) {
            throw new IllegalArgumentException(
                    "found no setting of etcd in " + file + "; --config-file must name etcd's YAML file");
        }
    }

    /** Adds the flags in variables such as {@code ETCD_OPTS}. Call this if the command that passes them is unknown. */
    void useArgumentVariables() {
        variables.entrySet().stream()
                .filter(variable -> variable.getKey().matches(EtcdFlags.ARGUMENT_VARIABLE))
                .flatMap(variable -> ShellText.words(variable.getValue()).stream())
                .filter(word -> !word.matches(EtcdFlags.UNSET_ARGUMENTS))
                .forEach(arguments::add);
    }

    /** Adds the variables of a file that a unit or a service names. */
    void include(final Path file, final boolean isOptional) {
        if (isOptional && Files.notExists(file)) {
            missingSources.add(file.toString());
        } else {
            variables.putAll(VariableFile.read(file));
        }
    }
}
