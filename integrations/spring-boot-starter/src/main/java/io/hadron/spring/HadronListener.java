package io.hadron.spring;

import io.hadron.client.Delivery;
import io.hadron.client.Outcome;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Calls a method of a bean for each message of a consumer group, from several threads.
 *
 * <p>Parameters: the {@link Delivery}, and the value as {@code byte[]}, {@code String} or a class
 * read from JSON. A {@code void} method acks by returning; other methods return an {@link Outcome}.
 * After an exception the message comes again. Texts may have placeholders such as <code>
 * ${shop.orders}</code>.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface HadronListener {
    /** The stream, as {@code namespace/name} or {@code name}. */
    String stream();

    /** The consumer group. */
    String group();

    /** Whether a missing group is created. */
    boolean createGroup() default true;

    /** The dead-letter stream of a new group; empty = none. */
    String deadLetter() default "";

    /** The attempts of a message in a new group; 0 = the broker's default. */
    int maxDeliveries() default 0;

    /** The number of messages that this member may hold. */
    int maxInFlight() default 64;

    /** The number of concurrent calls; 0 = the client's default. */
    int parallelism() default 0;

    /** The name of the bean that reads JSON; empty = the application's mapper. */
    String mapper() default "";
}
