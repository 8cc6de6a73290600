package io.hadron.spring;

import io.hadron.client.Event;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Gives a name or a type to the result of a {@link HadronStage} method, or to a component of {@link
 * StageOutputs}. An output does not need this annotation.
 *
 * <p>An output is an {@link Event}, or a value: {@code byte[]}, {@code String} or a class written
 * as JSON. A value gets the key of the instance's event. A {@code many} output is a {@code List}.
 * An optional output is an {@code Optional}, or nullable.
 */
@Documented
@Target({ElementType.METHOD, ElementType.RECORD_COMPONENT})
@Retention(RetentionPolicy.RUNTIME)
public @interface StageOutput {
    /** The output; empty = the name of the component, or the stage's only output. */
    String name() default "";

    /** The CloudEvents type of the values; empty = plain records. */
    String type() default "";
}
