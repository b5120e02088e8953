package io.balsa;

import static java.util.stream.Collectors.toSet;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnitAccess;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import io.balsa.testing.Checkout;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds internal methods that nothing calls. A test counts as a caller, because it may need to observe a state.
 *
 * <p>Calls in this module are taken from its bytecode. The other modules are not built yet, so their sources are searched: a file
 * calls a method if it calls that name, and also names the class or a member that returns it.
 */
final class UncalledMethods {
    private static final Pattern EXPORT = Pattern.compile("exports ([\\w.]+);");
    private static final Pattern CALL = Pattern.compile("(?<=[.])\\w+(?=[(.;])|(?<=::)\\w+|(?<=import static )[\\w.]+");
    private static final Pattern TYPE = Pattern.compile("\\b[A-Z]\\w+");
    /** Static methods that are found by name: by the JVM, or by the main classes of the store. */
    private static final Set<String> ENTRY_POINTS = Set.of("main", "run", "values", "valueOf");

    private final Set<String> exported = new HashSet<>();
    /** For each signature, the classes through which it is called. */
    private final Map<String, Set<JavaClass>> receivers = new HashMap<>();
    /** For each class, the names of the members that lead to an object of it. */
    private final Map<String, Set<String>> getters = new HashMap<>();
    /** For each source file of the other modules, its package statement and the names of its calls and types. */
    private final List<Set<String>> otherFiles = new ArrayList<>();

    /**
     * @param root the folder of the project
     * @param callers the classes of this module and of consensus, with the tests
     */
    UncalledMethods(final Path root, final JavaClasses callers) throws IOException {
        for (final String module : List.of("core/consensus", "core")) {
            EXPORT.matcher(Files.readString(root.resolve(module + "/src/main/module/module-info.java")))
                    .results()
                    .forEach(export -> exported.add(export.group(1)));
        }
        for (final JavaClass caller : callers) {
            caller.getCodeUnitAccessesFromSelf().forEach(this::onCall);
            caller.getFields().forEach(field -> addGetter(field.getRawType(), field.getName()));
            caller.getMethods().forEach(method -> addGetter(method.getRawReturnType(), method.getName()));
        }
        final Set<Path> compiled = new HashSet<>(Checkout.sourceFolders("consensus", "core"));
        compiled.add(root.resolve("core/src"));
        for (final String folder : List.of("core", "extensions", "bench", "compare", "examples")) {
            readSources(root.resolve(folder), compiled);
        }
    }

    private void addGetter(final JavaClass type, final String name) {
        getters.computeIfAbsent(type.getName(), first -> new HashSet<>()).add(name);
    }

    private void onCall(final JavaCodeUnitAccess<?> call) {
        if (!call.getOrigin().getFullName().equals(call.getTarget().getFullName())) {
            receivers
                    .computeIfAbsent(
                            signature(call.getName(), call.getTarget().getRawParameterTypes()),
                            first -> new HashSet<>())
                    .add(call.getTargetOwner());
        }
    }

    private void readSources(final Path folder, final Set<Path> leftOut) throws IOException {
        Files.walkFileTree(folder, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(final Path directory, final BasicFileAttributes attributes) {
                return directory.endsWith("target") || leftOut.contains(directory)
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(final Path file, final BasicFileAttributes attributes) throws IOException {
                if (file.toString().endsWith(".java")) {
                    final String text = Files.readString(file);
                    final Set<String> names = new HashSet<>();
                    otherFiles.add(names);
                    text.lines().filter(line -> line.startsWith("package ")).forEach(names::add);
                    Stream.concat(
                                    CALL.matcher(text).results(),
                                    TYPE.matcher(text).results())
                            .forEach(name -> names.add(
                                    name.group().substring(name.group().lastIndexOf('.') + 1)));
                }
                return FileVisitResult.CONTINUE;
            }
        });
    }

    /** Returns the full names of the uncalled methods of these classes. */
    List<String> in(final Stream<JavaClass> classes) {
        return classes.filter(type -> !type.getPackageName().contains(".sbe."))
                .flatMap(type -> type.getMethods().stream())
                .filter(method -> !isApi(method) && !isImplicit(method) && !isCalled(method) && !overrides(method))
                .filter(method -> !isCalledByAnotherModule(method))
                .map(JavaMethod::getFullName)
                .sorted()
                .toList();
    }

    private boolean isApi(final JavaMethod method) {
        final Set<JavaModifier> modifiers = method.getModifiers();
        return exported.contains(method.getOwner().getPackageName())
                && method.getOwner().getModifiers().contains(JavaModifier.PUBLIC)
                && (modifiers.contains(JavaModifier.PUBLIC) || modifiers.contains(JavaModifier.PROTECTED));
    }

    /** The compiler writes such a method, or reflection calls it. */
    private static boolean isImplicit(final JavaMethod method) {
        final JavaClass owner = method.getOwner();
        return method.getModifiers().contains(JavaModifier.SYNTHETIC)
                || (owner.isRecord() && owner.tryGetField(method.getName()).isPresent())
                || (method.getModifiers().contains(JavaModifier.STATIC) && ENTRY_POINTS.contains(method.getName()))
                || method.getAnnotations().stream()
                        .anyMatch(
                                annotation -> annotation.getRawType().getName().startsWith("picocli."));
    }

    private boolean isCalled(final JavaMethod method) {
        return receivers.getOrDefault(signature(method.getName(), method.getRawParameterTypes()), Set.of()).stream()
                .anyMatch(receiver -> receiver.isAssignableTo(method.getOwner().getName()));
    }

    /**
     * The overridden method needs the caller. A subclass may implement an interface with an inherited method. The types of the parameters
     * may differ, because of generics.
     */
    private static boolean overrides(final JavaMethod method) {
        final JavaClass owner = method.getOwner();
        return Stream.concat(
                        owner.getAllRawSuperclasses().stream(),
                        Stream.concat(
                                        Stream.of(owner),
                                        owner.isInterface() ? Stream.empty() : owner.getAllSubclasses().stream())
                                .flatMap(type -> type.getAllRawInterfaces().stream()))
                .flatMap(above -> above.getMethods().stream())
                .anyMatch(above -> above.getName().equals(method.getName())
                        && above.getParameters().size()
                                == method.getParameters().size());
    }

    private boolean isCalledByAnotherModule(final JavaMethod method) {
        final JavaClass owner = method.getOwner();
        final Set<String> ways = Stream.concat(
                        Stream.of(owner.getSimpleName()), getters.getOrDefault(owner.getName(), Set.of()).stream())
                .collect(toSet());
        final boolean needsPackage = !method.getModifiers().contains(JavaModifier.PUBLIC)
                && !method.getModifiers().contains(JavaModifier.PROTECTED);
        return !method.getModifiers().contains(JavaModifier.PRIVATE)
                && otherFiles.stream()
                        .filter(names -> !needsPackage || names.contains("package " + owner.getPackageName() + ";"))
                        .anyMatch(names -> names.contains(method.getName())
                                && ways.stream().anyMatch(names::contains));
    }

    private static String signature(final String name, final List<JavaClass> parameters) {
        return name + parameters.stream().map(JavaClass::getName).toList();
    }
}
