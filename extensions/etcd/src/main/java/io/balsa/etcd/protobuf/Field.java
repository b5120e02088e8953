package io.balsa.etcd.protobuf;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Overrides the protobuf field number or name of a record component, or marks it as unsigned or as an alternative. By default, the
 * number of a field is the position of its component, starting at 1.
 * The default name is the name of the component in snake case.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Field {
    /** Number of the field. With 0, the number is the position of the component in its record. */
    int number() default 0;

    /** Name of the field in JSON. If empty, the name of the component is used, in snake case. */
    String name() default "";

    /** Whether a {@code long} is unsigned. This matters only for JSON. */
    boolean unsigned() default false;

    /** Whether the field belongs to the {@code oneof} of its message. Of these fields, a reader keeps only the last one that it finds. */
    boolean oneOf() default false;
}
