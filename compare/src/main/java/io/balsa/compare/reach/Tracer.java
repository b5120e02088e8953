package io.balsa.compare.reach;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.net.URI;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Makes each method of a trial run count its {@link Calls}, and writes the {@link Trace} when the JVM ends.
 *
 * <p>Threading: any thread that loads a class.
 */
public final class Tracer implements ClassFileTransformer {
    private static final String CALLS = Type.getInternalName(Calls.class);
    private static final double NS_PER_SECOND = 1e9;

    private final Path helpers;
    private final List<String> methods = new ArrayList<>();
    private final Set<String> traced = ConcurrentHashMap.newKeySet();
    private final Set<String> refused = ConcurrentHashMap.newKeySet();

    private Tracer(final Path helpers) {
        this.helpers = helpers;
    }

    /** Starts to trace this JVM. The classes in the jar {@code helpers} belong to Versus, although a build may have namesakes. */
    public static void start(final Instrumentation instrumentation, final URI file, final URI helpers) {
        final Tracer tracer = new Tracer(Path.of(helpers));
        instrumentation.addTransformer(tracer);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            try {
                tracer.trace(instrumentation.getAllLoadedClasses()).write(Path.of(file));
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
        }));
    }

    // Null leaves a class as it is. The source parser of maven-plugin-plugin rejects an annotation on an array type.
    @SuppressWarnings("NullAway")
    @Override
    public byte[] transform(
            final Module module,
            final @Nullable ClassLoader loader,
            final @Nullable String name,
            final @Nullable Class<?> redefined,
            final @Nullable ProtectionDomain domain,
            final byte[] bytes) {
        if (name == null
                || loader == null
                || name.startsWith("org/openjdk/jmh/")
                || !isOfBuild(module, loader, domain)) {
            return null;
        }
        try {
            final ClassReader reader = new ClassReader(bytes);
            final ClassWriter writer = new ClassWriter(reader, 0);
            reader.accept(new Counting(writer, name), 0);
            final byte[] counting = writer.toByteArray();
            traced.add(name);
            return counting;
        } catch (final IllegalArgumentException | IndexOutOfBoundsException e) {
            // The class is newer than ASM, a method is too large, or the counters are used up.
            refused.add(name);
            return null;
        }
    }

    @SuppressWarnings("ReferenceEquality")
    private boolean isOfBuild(
            final Module module, final @Nullable ClassLoader loader, final @Nullable ProtectionDomain domain) {
        final boolean isOfJdk = module.isNamed() && (loader == null || loader == ClassLoader.getPlatformClassLoader());
        final boolean isHelper = domain != null
                && domain.getCodeSource() != null
                && String.valueOf(domain.getCodeSource().getLocation()).endsWith("/" + helpers.getFileName());
        return !isOfJdk && !isHelper && loader != Tracer.class.getClassLoader();
    }

    private synchronized int register(final String method) {
        if (methods.size() == Calls.CAPACITY) {
            throw new IndexOutOfBoundsException(method);
        }
        methods.add(method);
        return methods.size() - 1;
    }

    private Trace trace(final Class<?>[] loaded) {
        final Set<String> opaque = new HashSet<>(refused);
        boolean startsProcesses = false;
        for (final Class<?> type : loaded) {
            // A hidden class passes no transformer, and has its address after a slash.
            final String name = type.getName().replaceFirst("/.*", "").replace('.', '/');
            startsProcesses |= name.equals("java/lang/ProcessImpl");
            if (!type.isArray()
                    && type != Calls.class
                    && (type.isHidden() || !traced.contains(name))
                    && isOfBuild(type.getModule(), type.getClassLoader(), type.getProtectionDomain())) {
                opaque.add(name);
            }
        }
        final double seconds = Math.max(1, Calls.timedNs()) / NS_PER_SECOND;
        final Map<String, Double> rates = new HashMap<>();
        synchronized (this) {
            for (int id = 0; id < methods.size(); id++) {
                if (Calls.TIMED[id] + Calls.UNTIMED[id] > 0) {
                    rates.merge(methods.get(id), Calls.TIMED[id] / seconds, Double::sum);
                }
            }
        }
        return new Trace(rates, Set.copyOf(traced), opaque, startsProcesses ? Trace.STARTS_PROCESS : "");
    }

    /** Counts the start of each method, and each round of its loops, because a thread may enter its loop during the setup. That changes no local variable and no branch, so the stack map frames stay valid. */
    private final class Counting extends ClassVisitor {
        private final String owner;

        Counting(final ClassVisitor next, final String owner) {
            super(Opcodes.ASM9, next);
            this.owner = owner;
        }

        @Override
        public MethodVisitor visitMethod(
                final int access,
                final String name,
                final String descriptor,
                final @Nullable String signature,
                final String[] exceptions) {
            final boolean isLoop = name.endsWith("_jmhStub");
            return new MethodVisitor(Opcodes.ASM9, super.visitMethod(access, name, descriptor, signature, exceptions)) {
                private final Set<Label> passed = new HashSet<>();
                private int id;

                @Override
                public void visitCode() {
                    super.visitCode();
                    if (isLoop) {
                        visitMethodInsn(Opcodes.INVOKESTATIC, CALLS, "enterLoop", "()V", false);
                    } else {
                        id = register(Methods.key(owner, name, descriptor));
                        count();
                    }
                }

                private void count() {
                    visitLdcInsn(id);
                    visitMethodInsn(Opcodes.INVOKESTATIC, CALLS, "count", "(I)V", false);
                }

                @Override
                public void visitLabel(final Label label) {
                    passed.add(label);
                    super.visitLabel(label);
                }

                @Override
                public void visitJumpInsn(final int opcode, final Label target) {
                    if (!isLoop && passed.contains(target)) {
                        count();
                    }
                    super.visitJumpInsn(opcode, target);
                }

                @Override
                public void visitInsn(final int opcode) {
                    if (isLoop && opcode == Opcodes.RETURN) {
                        visitMethodInsn(Opcodes.INVOKESTATIC, CALLS, "leaveLoop", "()V", false);
                    }
                    super.visitInsn(opcode);
                }

                @Override
                public void visitMaxs(final int stack, final int locals) {
                    super.visitMaxs(stack + 1, locals);
                }
            };
        }
    }
}
