package io.balsa.etcd.flags;

import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Recognises the kind of a file by its content, and finds one member of etcd in it.
 *
 * @param environment the variables of this process
 * @param overrides the flags of the command line; {@code name} chooses among several members
 */
record LaunchFile(Path file, Map<String, String> environment, Map<String, String> overrides) {
    static final String KINDS = "etcd's YAML file, a file with ETCD_* variables, a systemd unit, a Compose file,"
            + " the manifest of a pod, or kubeadm's configuration";

    EtcdLaunch read() {
        return InputFile.parse(file, text -> choose(launches(text)));
    }

    private List<EtcdLaunch> launches(final String text) {
        if (SystemdUnit.matches(text)) {
            return SystemdUnit.read(file, text);
        }
        if (VariableFile.matches(text)) {
            return List.of(VariableFile.launch(text));
        }
        final List<YamlValue> documents = YamlValue.documents(text).stream()
                .flatMap(each -> each.at("items").exists() ? each.at("items").items().stream() : Stream.of(each))
                .toList();
        return KubeadmFile.matches(documents)
                ? List.of(KubeadmFile.read(documents, overrides))
                : documents.stream()
                        .flatMap(document -> launches(document).stream())
                        .toList();
    }

    private List<EtcdLaunch> launches(final YamlValue document) {
        if (document.at("services").exists()) {
            return ComposeFile.read(file, document.at("services"), environment);
        }
        if (document.at("spec").exists()) {
            return PodManifest.read(document.at("spec"));
        }
        final EtcdLaunch launch = new EtcdLaunch();
        launch.settings.putAll(EtcdFlags.ofYaml(document));
        return List.of(launch);
    }

    private EtcdLaunch choose(final List<EtcdLaunch> launches) {
        launches.forEach(launch -> launch.checkSources(overrides));
        final List<EtcdLaunch> members =
                launches.stream().filter(EtcdLaunch::hasSettings).toList();
        if (members.isEmpty()) {
            throw new IllegalArgumentException("found no setting of an etcd member; name " + KINDS
                    + ". For a Helm chart, use the output of: kubectl get pod NAME -o yaml");
        }
        members.forEach(member -> member.followConfigFile(overrides));
        if (members.size() == 1) {
            return members.get(0);
        }
        final List<String> names = members.stream()
                .map(member -> member.flags().getOrDefault("name", "default"))
                .toList();
        final String name = overrides.getOrDefault("name", "");
        if (Collections.frequency(names, name) != 1) {
            throw new IllegalArgumentException("found several members: names=" + names
                    + (Set.copyOf(names).size() == names.size()
                            ? "; choose one with: -- --name NAME"
                            : "; copy one to a file of its own"));
        }
        return members.get(names.indexOf(name));
    }
}
