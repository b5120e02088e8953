package io.balsa.compare.reach;

import java.util.Arrays;
import java.util.stream.Collectors;
import org.objectweb.asm.Type;

/** The keys of methods, such as {@code demo/Parser.parse(I)J}. A key is the same in both builds. */
final class Methods {
    private static final String LAMBDA = "lambda$";

    private Methods() {}

    static String key(final String owner, final String name, final String descriptor) {
        return owner + "." + stable(name) + descriptor;
    }

    /** Drops the number of a lambda, which changes with each lambda that is added before it in its class. */
    static String stable(final String name) {
        final int number = name.lastIndexOf('$');
        return name.startsWith(LAMBDA) && number >= LAMBDA.length() ? name.substring(0, number) : name;
    }

    static String owner(final String key) {
        return key.substring(0, key.indexOf('.'));
    }

    /** Returns the name for a reader, such as {@code demo.Parser.parse(int)}. */
    static String display(final String key) {
        final int descriptor = key.lastIndexOf('(');
        return key.substring(0, descriptor).replace('/', '.')
                + Arrays.stream(Type.getArgumentTypes(key.substring(descriptor)))
                        .map(type -> type.getClassName().replaceFirst(".*\\.", ""))
                        .collect(Collectors.joining(", ", "(", ")"));
    }
}
