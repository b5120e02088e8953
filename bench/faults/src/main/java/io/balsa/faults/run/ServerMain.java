package io.balsa.faults.run;

import io.balsa.rig.Background;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Runs the main class that its first argument names. For each line of input, it prints the time that the process sees. */
public final class ServerMain {
    static final String CLOCK = "clock ms: ";

    private ServerMain() {}

    public static void main(final String[] arguments) throws ReflectiveOperationException {
        Background.start(
                "clock",
                () -> new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
                        .lines()
                        .forEach(line -> System.out.println(CLOCK + System.currentTimeMillis())));
        Class.forName(arguments[0]).getMethod("main", String[].class).invoke(null, (Object)
                Arrays.copyOfRange(arguments, 1, arguments.length));
    }
}
