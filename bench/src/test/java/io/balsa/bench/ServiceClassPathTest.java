package io.balsa.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.compare.build.Build;
import io.balsa.compare.build.BuildStore;
import io.balsa.compare.fork.BenchmarkModule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServiceClassPathTest {
    private static final String SERVICE = "shop/Cart.class";

    private final ServiceClassPath service = new ServiceClassPath("shop.Cart");

    @TempDir
    private Path folder;

    @Test
    void shouldShareTheTestsOfMavenAndGradleUnlessTheyHoldTheService() throws IOException {
        final Path maven = classes("target/test-classes", "shop/Load.class");
        final Path gradle = classes("build/classes/java/test", "shop/Load.class");
        final Path library = classes("library/target/classes", "shop/Prices.class");

        assertThat(service.tests(List.of(maven, gradle, library, classes("other/test-classes", SERVICE))))
                .containsExactly(maven, gradle);
    }

    @Test
    void shouldTakeTheModuleOfThisFolderAndNeverTodaysService() throws IOException {
        final Path cart = classes("cart", SERVICE);
        final Build build = build(
                module("app", classes("app", "shop/App.class"), cart),
                module("cart", cart),
                module("tools", classes("tools", "shop/Tool.class"), cart));
        final Path library = classes("today/library", "json/Parser.class");

        final List<Path> classPath =
                service.ofCommit(build, folder.resolve("cart"), List.of(classes("today/classes", SERVICE), library));

        assertThat(classPath).hasSize(2).endsWith(library);
        assertThat(classPath.get(0).resolve(SERVICE)).hasContent("cart");
    }

    @Test
    void shouldRefuseABuildWithoutTheService() throws IOException {
        final Build build = build(
                module("", classes("main", "shop/App.class")),
                BenchmarkModule.library(classes("tests", SERVICE), BenchmarkModule.COMPILED, "target/test-classes/"));
        final List<Path> running = List.of(classes("today", SERVICE));

        assertThatThrownBy(() -> service.ofCommit(build, folder, running))
                .hasMessageContainingAll("build=v1", "service=shop.Cart", "src/main");
    }

    private Build build(final BenchmarkModule... modules) throws IOException {
        return new BuildStore(folder.resolve("builds")).keepModules("v1", List.of(modules), "v1", "unknown", false);
    }

    private static BenchmarkModule module(final String name, final Path... classPath) {
        return new BenchmarkModule(List.of(classPath), List.of(BenchmarkModule.option(BenchmarkModule.FOLDER, name)));
    }

    private Path classes(final String name, final String file) throws IOException {
        final Path path = folder.resolve(name).resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, name);
        return folder.resolve(name);
    }
}
