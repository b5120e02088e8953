package io.balsa.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A file in place of a folder stands for a missing permission, because root may write everywhere. */
@DisabledOnOs(OS.WINDOWS)
class WorkFolderTest {
    @TempDir
    private Path root;

    @Test
    void shouldStayInAWritablePackageAndInAnyCheckout() throws IOException {
        final Path writable = install("writable");
        Files.delete(writable.resolve("results"));
        final Path checkout = install("checkout");
        Files.delete(checkout.resolve("lib/balsa.jar"));

        assertThat(WorkFolder.choose(writable, List.of(root))).isEqualTo(writable);
        assertThat(WorkFolder.choose(checkout, List.of(root))).isEqualTo(checkout);
        assertThat(writable.resolve("results")).isDirectory();
    }

    @Test
    void shouldWorkInTheFirstWritablePlace() throws IOException {
        final Path closed = Files.createFile(root.resolve("closed"));

        final Path folder = WorkFolder.choose(install("opt"), List.of(closed, root.resolve("out"), root));

        assertThat(folder).isEqualTo(root.resolve("out/balsa-bench"));
        assertThat(folder.resolve("profiles/quick/README.md")).hasContent("opt");
    }

    @Test
    void shouldFollowAnUpgradeButKeepTheProfilesOfTheUser() throws IOException {
        final Path profiles = WorkFolder.choose(install("old"), List.of(root)).resolve("profiles");
        Files.delete(profiles.resolve("full"));
        write(profiles.resolve("full/README.md"), "own");

        WorkFolder.choose(install("new"), List.of(root));

        assertThat(profiles.resolve("quick/README.md")).hasContent("new");
        assertThat(profiles.resolve("full/README.md")).hasContent("own");
    }

    private Path install(final String name) throws IOException {
        for (final String file :
                List.of("lib/balsa.jar", "results", "profiles/quick/README.md", "profiles/full/README.md")) {
            write(root.resolve(name).resolve(file), name);
        }
        return root.resolve(name);
    }

    private static void write(final Path file, final String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
