package io.balsa.typed.codecs;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBuilder;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.ValueInstantiator;
import com.fasterxml.jackson.databind.exc.InvalidDefinitionException;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedConstructor;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.AnnotatedMethod;
import com.fasterxml.jackson.databind.introspect.AnnotatedParameter;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Adds to {@code jackson-module-kotlin} what is needed so that an object is decoded as it was encoded. Does not depend on Kotlin. */
final class KotlinClasses extends SimpleModule {
    KotlinClasses() {
        super("balsa-kotlin");
    }

    @Override
    public void setupModule(final SetupContext context) {
        context.appendAnnotationIntrospector(new Members());
        context.addBeanDeserializerModifier(new BeanDeserializerModifier() {
            @Override
            public BeanDeserializerBuilder updateBuilder(
                    final DeserializationConfig config,
                    final BeanDescription description,
                    final BeanDeserializerBuilder builder) {
                builder.setValueInstantiator(instantiator(description.getBeanClass(), builder.getValueInstantiator()));
                return builder;
            }
        });
    }

    static boolean isKotlin(final Class<?> type) {
        return Arrays.stream(type.getDeclaredAnnotations())
                .anyMatch(annotation -> annotation.annotationType().getName().equals("kotlin.Metadata"));
    }

    /** Returns whether a constructor may have default values or value classes. Kotlin then generates one that ends with a marker. */
    static boolean needsAllParameters(final Class<?> type) {
        return Arrays.stream(type.getDeclaredConstructors())
                .map(Constructor::getParameterTypes)
                .anyMatch(types -> types.length > 1
                        && types[types.length - 1].getName().equals("kotlin.jvm.internal.DefaultConstructorMarker"));
    }

    private static boolean hasEmptyConstructor(final Class<?> type) {
        return Arrays.stream(type.getDeclaredConstructors()).anyMatch(each -> each.getParameterCount() == 0);
    }

    /** Decodes an {@code object} as its only instance. A second instance would match no branch of a {@code when}. */
    private static ValueInstantiator instantiator(final Class<?> type, final ValueInstantiator usual) {
        final Object instance = isKotlin(type) ? onlyInstance(type) : null;
        return instance == null
                ? usual
                : new ValueInstantiator.Base(type) {
                    @Override
                    public boolean canCreateUsingDefault() {
                        return true;
                    }

                    @Override
                    public Object createUsingDefault(final DeserializationContext context) {
                        return instance;
                    }
                };
    }

    private static @Nullable Object onlyInstance(final Class<?> type) {
        try {
            final Field field = type.getField("INSTANCE");
            final boolean isObject = field.getType() == type
                    && Arrays.stream(type.getDeclaredFields()).allMatch(each -> Modifier.isStatic(each.getModifiers()));
            return isObject && field.trySetAccessible() ? field.get(null) : null;
        } catch (final ReflectiveOperationException e) {
            return null;
        }
    }

    /** Returns what to do if decoding has failed because the module for Kotlin is missing, or else an empty text. */
    static String advice(final IOException failure) {
        return failure instanceof InvalidDefinitionException invalid
                        && invalid.getType() != null
                        && isKotlin(invalid.getType().getRawClass())
                ? "; a Kotlin class needs the dependency com.fasterxml.jackson.module:jackson-module-kotlin"
                : "";
    }

    private static final class Members extends NopAnnotationIntrospector {
        /**
         * Reads a property of a value class through its getter, {@code getSize-HASH}. The field has lost the type that the constructor expects:
         * a large {@code UInt} is a negative {@code int} there.
         */
        @Override
        public @Nullable PropertyName findNameForSerialization(final Annotated annotated) {
            final int dash = annotated.getName().indexOf('-');
            return dash > 0
                            && annotated instanceof AnnotatedMethod getter
                            && !hasEmptyConstructor(getter.getDeclaringClass())
                            && Arrays.stream(getter.getDeclaringClass().getDeclaredFields())
                                    .anyMatch(field -> getter.getName()
                                            .substring(0, dash)
                                            .equalsIgnoreCase("get" + field.getName()))
                    ? PropertyName.USE_DEFAULT
                    : null;
        }

        /** The sets of Kotlin keep their order. As a {@code HashSet}, they would iterate differently on a node that has loaded a snapshot. */
        @Override
        public JavaType refineDeserializationType(
                final MapperConfig<?> config, final Annotated annotated, final JavaType type) {
            return annotated instanceof AnnotatedParameter parameter && isKotlin(parameter.getDeclaringClass())
                    ? withOrderedSets(config, type)
                    : type;
        }

        private static JavaType withOrderedSets(final MapperConfig<?> config, final JavaType type) {
            final JavaType outer =
                    type.hasRawClass(Set.class) ? config.constructSpecializedType(type, LinkedHashSet.class) : type;
            return outer.isCollectionLikeType() || outer.isMapLikeType()
                    ? outer.withContentType(withOrderedSets(config, outer.getContentType()))
                    : outer;
        }

        /** Leaves out a property that is computed {@code by lazy}. */
        @Override
        public boolean hasIgnoreMarker(final AnnotatedMember member) {
            return member.getName().endsWith("$delegate")
                    && member.getRawType().getName().equals("kotlin.Lazy");
        }

        /**
         * Prefers a constructor without parameters, as for a Java class. Kotlin generates one if all parameters have default values. Only then
         * can {@link InitialValues} and {@link InitialCollections} see those values.
         */
        @Override
        public JsonCreator.@Nullable Mode findCreatorAnnotation(
                final MapperConfig<?> config, final Annotated annotated) {
            return annotated instanceof AnnotatedConstructor constructor
                            && constructor.getParameterCount() > 0
                            && !constructor.getParameter(0).hasAnnotation(JsonProperty.class)
                            && isKotlin(constructor.getDeclaringClass())
                            && hasEmptyConstructor(constructor.getDeclaringClass())
                    ? JsonCreator.Mode.DISABLED
                    : null;
        }
    }
}
