package io.balsa.etcd.flags;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the containers that run etcd in a pod, or in the template of a StatefulSet or Deployment. */
final class PodManifest {
    private PodManifest() {}

    static List<EtcdLaunch> read(final YamlValue spec) {
        final YamlValue pod = spec.at("template").exists() ? spec.at("template", "spec") : spec;
        return pod.at("containers").items().stream()
                .filter(container -> Stream.of("name", "image", "command", "args")
                        .flatMap(key -> container.at(key).texts().stream())
                        .anyMatch(text -> text.contains("etcd")))
                .flatMap(container -> launch(pod, container).stream())
                .toList();
    }

    private static Optional<EtcdLaunch> launch(final YamlValue pod, final YamlValue container) {
        final EtcdLaunch launch = new EtcdLaunch();
        launch.paths.enterContainer(container.at("workingDir").text("/"));
        container.at("volumeMounts").items().forEach(mount -> mount(launch.paths, pod, mount));
        container
                .at("env")
                .pairs(name -> "$(" + name + ")")
                .forEach((name, value) -> launch.variables.put(name, ShellText.expandInPod(value, launch.variables)));
        if (container.at("envFrom").exists()) {
            launch.missingSources.add("envFrom");
        }
        final List<String> words = Stream.of("command", "args")
                .flatMap(key -> container.at(key).texts().stream())
                .map(word -> ShellText.expandInPod(word, launch.variables))
                .toList();
        return new StartCommand(launch)
                        .readContainer(
                                container.at("name").text(),
                                container.at("image").text(),
                                words)
                ? Optional.of(launch)
                : Optional.empty();
    }

    private static void mount(final EtcdPaths paths, final YamlValue pod, final YamlValue mount) {
        final String name = mount.at("name").text();
        final String target = mount.at("mountPath").text();
        final YamlValue volume = pod.at("volumes").items().stream()
                .filter(each -> each.at("name").text().equals(name))
                .findFirst()
                .orElse(new YamlValue(null));
        if (volume.at("hostPath").exists()) {
            paths.mountHostPath(
                    target,
                    Path.of(
                            volume.at("hostPath", "path").text(),
                            mount.at("subPath").text()));
        } else {
            paths.mountVolume(
                    target,
                    "the volume " + name
                            + (volume.fields().containsKey("emptyDir") ? ", which ends with the pod" : ""));
        }
    }
}
