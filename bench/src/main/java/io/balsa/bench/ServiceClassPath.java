package io.balsa.bench;

import io.balsa.compare.build.Build;
import io.balsa.compare.fork.BenchmarkModule;
import io.balsa.kv.KvStateMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/** Decides which classes a side of a comparison takes from its own build, and which from the running program. */
final class ServiceClassPath {
    private final String service;

    /** @param service the class of the state machine; empty for the key-value store */
    ServiceClassPath(final String service) {
        this.service = service.isEmpty() ? KvStateMachine.class.getName() : service;
    }

    /** Returns the test output of Maven or Gradle, which both sides share. A service among the tests must still come from its own build. */
    List<Path> tests(final List<Path> running) throws IOException {
        return withoutService(running.stream()
                .filter(entry -> entry.endsWith("test-classes") || entry.endsWith("test"))
                .toList());
    }

    /**
     * Returns the class path of the service in the build of a commit. A build lists no dependencies of tests, so the running program adds its
     * own at the end.
     *
     * @param project the folder of the running program; if several modules have the service, the module in this folder counts
     * @throws IOException if no module has the service
     */
    List<Path> ofCommit(final Build build, final Path project, final List<Path> running) throws IOException {
        final List<BenchmarkModule> found = new ArrayList<>();
        for (final BenchmarkModule module : BenchmarkModule.of(build.jar())) {
            if (module.has(BenchmarkModule.FOLDER)
                    && !withoutService(module.classPath()).equals(module.classPath())) {
                found.add(module);
            }
        }
        final BenchmarkModule own = found.stream()
                .max(Comparator.comparingInt(module ->
                        project.endsWith(module.folder()) ? module.folder().length() : 0))
                .orElseThrow(() -> new IOException("the service is not among the main classes of a build: build="
                        + build.label() + ", service=" + service
                        + "; name a commit that has it in src/main, or compare with --save and --baseline"));
        return Stream.concat(own.classPath().stream(), withoutService(running).stream())
                .distinct()
                .toList();
    }

    private List<Path> withoutService(final List<Path> classPath) throws IOException {
        final List<Path> others = new ArrayList<>();
        for (final Path entry : classPath) {
            if (!hasService(entry)) {
                others.add(entry);
            }
        }
        return others;
    }

    private boolean hasService(final Path entry) throws IOException {
        final String file = service.replace('.', '/') + ".class";
        if (!Files.isRegularFile(entry)) {
            return Files.exists(entry.resolve(file));
        }
        try (JarFile jar = new JarFile(entry.toFile())) {
            return jar.getEntry(file) != null;
        }
    }
}
