package io.balsa.compare.reach;

import io.balsa.compare.build.ClassFiles;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Finds the methods from which a call could lead to a given one. It only tells where a longer trial run is worth its time, and chooses no
 * benchmark.
 */
final class Callers {
    /** For each method, those that name it. */
    private final Map<String, Set<String>> named = new HashMap<>();

    /** For each class, its constructors. For an interface, those of the classes that name it as theirs. */
    private final Map<String, Set<String>> constructors = new HashMap<>();

    /** Any code that has an object can call these methods, also the JDK. So the constructors of their class count as their callers. */
    private final Set<String> virtual = new HashSet<>();

    static Callers in(final ClassFiles files) throws IOException {
        final Callers callers = new Callers();
        for (final String file : files.classes()) {
            callers.add(files.read(file));
        }
        return callers;
    }

    void add(final byte[] bytes) {
        try {
            final ClassReader reader = new ClassReader(bytes);
            reader.accept(new Reader(reader), ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        } catch (final IllegalArgumentException | IndexOutOfBoundsException e) {
            // The tracer cannot read this class either, so its changes count for each benchmark that loads it.
            return;
        }
    }

    /** Returns these methods, and their direct and indirect callers. */
    Set<String> of(final Collection<String> methods) {
        final Set<String> found = new HashSet<>();
        final Deque<String> open = new ArrayDeque<>(methods);
        while (!open.isEmpty()) {
            final String method = open.pop();
            if (found.add(method)) {
                open.addAll(named.getOrDefault(method, Set.of()));
                if (virtual.contains(method)) {
                    open.addAll(constructors.getOrDefault(Methods.owner(method), Set.of()));
                }
            }
        }
        return found;
    }

    private static void link(final Map<String, Set<String>> links, final String from, final String to) {
        links.computeIfAbsent(from, key -> new HashSet<>()).add(to);
    }

    private final class Reader extends ClassVisitor {
        private final String owner;
        private final String[] interfaces;

        Reader(final ClassReader reader) {
            super(Opcodes.ASM9);
            owner = reader.getClassName();
            interfaces = reader.getInterfaces();
        }

        @Override
        public MethodVisitor visitMethod(
                final int access,
                final String name,
                final String descriptor,
                final @Nullable String signature,
                final String[] exceptions) {
            final String caller = Methods.key(owner, name, descriptor);
            if (name.equals("<init>")) {
                link(constructors, owner, caller);
                for (final String type : interfaces) {
                    link(constructors, type, caller);
                }
            } else if ((access & (Opcodes.ACC_STATIC | Opcodes.ACC_PRIVATE)) == 0) {
                virtual.add(caller);
            }
            return new MethodVisitor(Opcodes.ASM9) {
                @Override
                public void visitMethodInsn(
                        final int opcode,
                        final String type,
                        final String called,
                        final String shape,
                        final boolean isInterface) {
                    link(named, Methods.key(type, called, shape), caller);
                    uses(type);
                }

                @Override
                public void visitFieldInsn(
                        final int opcode, final String type, final String field, final String shape) {
                    uses(type);
                }

                @Override
                public void visitInvokeDynamicInsn(
                        final String called, final String shape, final Handle bootstrap, final Object... arguments) {
                    for (final Object argument : arguments) {
                        if (argument instanceof Handle one) {
                            visitMethodInsn(0, one.getOwner(), one.getName(), one.getDesc(), false);
                        }
                    }
                }

                private void uses(final String type) {
                    link(named, Methods.key(type, "<clinit>", "()V"), caller);
                }
            };
        }
    }
}
