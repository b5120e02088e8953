package io.balsa.typed.codecs;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import com.fasterxml.jackson.databind.util.ClassUtil;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes Jackson write the class name for each value of a sealed interface. Annotations that define type information take precedence. */
final class SealedTypes extends JacksonAnnotationIntrospector {
    private static final JsonTypeInfo.Value BY_NAME = JsonTypeInfo.Value.from(
                    ByName.class.getAnnotation(JsonTypeInfo.class))
            .withDefaultImpl(null);

    /** The factory methods for the same value differ between the versions of Jackson. */
    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "@type")
    private interface ByName {}

    @Override
    public JsonTypeInfo.@Nullable Value findPolymorphicTypeInfo(
            final MapperConfig<?> config, final Annotated annotated) {
        final JsonTypeInfo.Value annotation = super.findPolymorphicTypeInfo(config, annotated);
        return annotation == null && isSealed(annotated) ? BY_NAME : annotation;
    }

    @Override
    public @Nullable List<NamedType> findSubtypes(final Annotated annotated) {
        final List<NamedType> annotation = super.findSubtypes(annotated);
        if (annotation != null || !isSealed(annotated)) {
            return annotation;
        }
        final List<NamedType> subtypes = permitted(annotated.getRawType())
                .map(subtype -> new NamedType(subtype, nameOf(subtype)))
                .toList();
        if (subtypes.stream().map(NamedType::getName).distinct().count() < subtypes.size()) {
            throw new IllegalArgumentException("two classes of a sealed type have the same name: type="
                    + annotated.getRawType().getName() + "; give one of them another @JsonTypeName");
        }
        return subtypes;
    }

    /** The module for Kotlin lists the same subtypes again, without names. Jackson then asks here. */
    @Override
    public @Nullable String findTypeName(final AnnotatedClass annotated) {
        final String annotation = super.findTypeName(annotated);
        return annotation == null
                        && KotlinClasses.isKotlin(annotated.getRawType())
                        && !annotated.hasAnnotation(JsonSubTypes.class)
                        && ClassUtil.findRawSuperTypes(annotated.getRawType(), null, false).stream()
                                .anyMatch(Class::isSealed)
                ? nameOf(annotated.getRawType())
                : annotation;
    }

    private static Stream<Class<?>> permitted(final Class<?> type) {
        return type.isSealed()
                ? Arrays.stream(type.getPermittedSubclasses()).flatMap(SealedTypes::permitted)
                : Stream.of(type);
    }

    private static String nameOf(final Class<?> type) {
        final JsonTypeName annotation = type.getAnnotation(JsonTypeName.class);
        return annotation == null ? type.getSimpleName() : annotation.value();
    }

    /** Returns whether an element is a sealed type. Jackson calls this method for both fields and classes. */
    private static boolean isSealed(final Annotated annotated) {
        return annotated instanceof AnnotatedClass && annotated.getRawType().isSealed();
    }
}
