package io.balsa.bench.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.Slow;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Slow
class ServiceClassesTest {
    private static final String MACHINE = """
            package bank.core;
            import io.balsa.statemachine.*;
            public class Machine implements StateMachine {
                public void apply(CommittedCommand command, ResponseWriter response) {}
                public void query(org.agrona.DirectBuffer query, int offset, int length, ResponseWriter response) {}
                public void close() {}
                %s
            }
            """;

    @TempDir
    private Path folder;

    @Test
    void shouldDiscardStaticStateInAnotherPackageOfTheProject() throws IOException {
        assertThat(changedByTwoNodes("public Machine() { if (bank.util.Ids.next++ > 0) throw new Error(); }"))
                .containsExactly("bank.util.Ids.next");
    }

    @Test
    void shouldStartAServiceWhoseClassesDependOnItsConstructor() throws IOException {
        assertThat(changedByTwoNodes("""
                static String region;
                static class Limits { static final int MOST = region.length(); }
                public Machine() { region = "north"; int most = Limits.MOST; }
                """)).contains("bank.core.Machine$Limits");
    }

    @Test
    void shouldKeepTheClassesWhenOnlyTheirInitializersChangeFields() throws IOException {
        assertThat(changedByTwoNodes("""
                static final java.util.List<String> KINDS = new java.util.ArrayList<>();
                static class Transfer { static final boolean IS_KNOWN = KINDS.add("transfer"); }
                """)).isEmpty();
    }

    @Test
    void shouldLoadTheClassesAnewWhenAFieldHasNoHashCode() throws IOException {
        assertThat(changedByTwoNodes("""
                static final java.util.List<Object> RING = new java.util.ArrayList<>();
                static { RING.add(RING); }
                """)).containsExactly("bank.core.Machine");
    }

    @Test
    void shouldTellNewlyLoadedClassesWhereTheyComeFrom() throws IOException {
        assertThat(changedByTwoNodes("""
                static String home;
                public Machine() { home = getClass().getProtectionDomain().getCodeSource().getLocation().getPath(); }
                """)).containsExactly("bank.core.Machine.home");
    }

    private List<String> changedByTwoNodes(final String members) throws IOException {
        final Path machine = Files.writeString(folder.resolve("Machine.java"), MACHINE.replace("%s", members));
        final Path ids = Files.writeString(
                folder.resolve("Ids.java"), "package bank.util; public class Ids { public static int next; }");
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "-proc:none",
                                "-d",
                                folder.toString(),
                                machine.toString(),
                                ids.toString()))
                .isZero();
        final ClassLoader context = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader project =
                new URLClassLoader(new URL[] {folder.toUri().toURL()})) {
            final ServiceClasses classes = new ServiceClasses("bank.core.Machine", project);
            for (int node = 0; node < 2; node++) {
                classes.newMachine().close();
                classes.reset();
            }
            return classes.changedFields();
        } finally {
            Thread.currentThread().setContextClassLoader(context);
        }
    }
}
