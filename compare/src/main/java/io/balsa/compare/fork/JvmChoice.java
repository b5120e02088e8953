package io.balsa.compare.fork;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The JVM that a user wants for one arm.
 *
 * @param jdk folder of a JDK; {@code null} for the JDK of this process
 * @param flags JVM flags that follow all others
 */
public record JvmChoice(@Nullable Path jdk, List<String> flags) {
    /** Changes nothing. */
    public static final JvmChoice SAME = new JvmChoice(null, List.of());

    /** Checks that the folder has a JVM. */
    public JvmChoice {
        if (jdk != null
                && !Files.isExecutable(jdk.resolve("bin/java"))
                && !Files.isExecutable(jdk.resolve("bin/java.exe"))) {
            throw new IllegalArgumentException("not a JDK: found=" + jdk + ", expected=a folder with bin/java");
        }
    }

    /** Describes this choice in words that follow the name of a build. */
    public String suffix() {
        return (jdk == null ? "" : " on " + jdk) + (flags.isEmpty() ? "" : " with " + String.join(" ", flags));
    }

    /** Returns the arm on this JVM, with a label that says so. */
    public Arm applyTo(final Arm arm) {
        return arm.as(arm.name(), arm.label() + suffix(), flags).on(jdk == null ? arm.javaHome() : jdk);
    }
}
