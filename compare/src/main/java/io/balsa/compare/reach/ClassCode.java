package io.balsa.compare.reach;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.AnnotationVisitor;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * The parts of a class, in a form that two builds can compare. Each part is written as a class of its own. So it has its own constant pool, and
 * does not change with its neighbours. Line numbers and the names of variables do not count.
 *
 * @param outlines what works without a call: supertypes, fields, annotations and methods without code; one for each version of the class
 * @param methods the code of each method, by its key; one list for each version, because lambdas can share a key
 */
record ClassCode(Set<ByteBuffer> outlines, Map<String, Set<List<ByteBuffer>>> methods) {
    /**
     * Reads all versions of a class that a build has.
     *
     * @throws IllegalArgumentException or {@link IndexOutOfBoundsException} if ASM cannot read one
     */
    static ClassCode of(final List<byte[]> versions) {
        final ClassCode code = new ClassCode(new HashSet<>(), new HashMap<>());
        for (final byte[] version : versions) {
            final ClassReader reader = new ClassReader(version);
            final ClassWriter outline = new ClassWriter(0);
            final Splitter splitter = new Splitter(outline, reader.getClassName());
            reader.accept(splitter, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
            code.outlines.add(bytes(outline));
            splitter.methods.forEach((key, writers) -> code.methods
                    .computeIfAbsent(key, unused -> new HashSet<>())
                    .add(writers.stream().map(ClassCode::bytes).toList()));
        }
        return code;
    }

    private static ByteBuffer bytes(final ClassWriter writer) {
        return ByteBuffer.wrap(writer.toByteArray());
    }

    private static Object stable(final Object constant) {
        return constant instanceof Handle one
                ? new Handle(
                        one.getTag(), one.getOwner(), Methods.stable(one.getName()), one.getDesc(), one.isInterface())
                : constant;
    }

    private static final class Splitter extends ClassVisitor {
        private final Map<String, List<ClassWriter>> methods = new HashMap<>();
        private final ClassWriter outline;
        private final String owner;

        Splitter(final ClassWriter outline, final String owner) {
            super(Opcodes.ASM9, outline);
            this.outline = outline;
            this.owner = owner;
        }

        /** This list only repeats which nested classes the methods use. */
        @Override
        public void visitInnerClass(
                final String name, final @Nullable String outer, final @Nullable String inner, final int access) {}

        @Override
        public void visitNestMember(final String member) {}

        @Override
        public MethodVisitor visitMethod(
                final int access,
                final String name,
                final String descriptor,
                final @Nullable String signature,
                final String[] exceptions) {
            if ((access & (Opcodes.ACC_ABSTRACT | Opcodes.ACC_NATIVE)) != 0) {
                return outline.visitMethod(access, name, descriptor, signature, exceptions);
            }
            final ClassWriter alone = new ClassWriter(0);
            alone.visit(Opcodes.V17, 0, owner, null, null, null);
            methods.computeIfAbsent(Methods.key(owner, name, descriptor), key -> new ArrayList<>())
                    .add(alone);
            return new MethodVisitor(
                    Opcodes.ASM9, alone.visitMethod(access, Methods.stable(name), descriptor, null, null)) {
                /** An annotation such as {@code @Setup} decides whether a method is called at all. */
                @Override
                public AnnotationVisitor visitAnnotation(final String type, final boolean isVisible) {
                    return isVisible
                            ? outline.visitMethod(access, name, descriptor, null, null)
                                    .visitAnnotation(type, true)
                            : super.visitAnnotation(type, false);
                }

                @Override
                public AnnotationVisitor visitParameterAnnotation(
                        final int parameter, final String type, final boolean isVisible) {
                    return isVisible
                            ? outline.visitMethod(access, name, descriptor, null, null)
                                    .visitParameterAnnotation(parameter, type, true)
                            : super.visitParameterAnnotation(parameter, type, false);
                }

                @Override
                public void visitInvokeDynamicInsn(
                        final String called, final String type, final Handle bootstrap, final Object... arguments) {
                    super.visitInvokeDynamicInsn(
                            called,
                            type,
                            bootstrap,
                            Arrays.stream(arguments).map(ClassCode::stable).toArray());
                }
            };
        }
    }
}
