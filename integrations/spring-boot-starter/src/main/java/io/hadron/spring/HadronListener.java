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
 *
 * <p>The method may be private, static or inherited, and its bean lazy or proxied. Startup fails
 * for a method that is asynchronous or returns a future, and for a bean that is no singleton.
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

    /** The dead-letter stream of a new group; empty = the group keeps its letters. */
    String deadLetter() default "";

    /** The attempts of a message in a new group; 0 = the broker's default. */
    int maxDeliveries() default 0;

    /** The number of messages that this member may hold. */
    int maxInFlight() default 64;

    /** The number of concurrent calls; 0 = the client's default. */
    int parallelism() default 0;

    /**
     * The size of a full batch, at most {@link #maxInFlight}; 0 = no batches. The method then
     * returns {@code void}, and takes a {@code List} of values or the {@link
     * io.hadron.client.DeliveryBatch}.
     */
    int batchSize() default 0;

    /**
     * The longest time that a message waits for a fuller batch, such as {@code 2s}; empty = no
     * wait.
     */
    String batchWait() default "";

    /**
     * The time between heartbeats, {@code 100ms} to {@code 1m}; empty = the node's, or 5s with
     * {@link #missedBeats}.
     */
    String heartbeat() default "";

    /**
     * The missed heartbeats after which a node takes this process for dead, 2 to 100; 0 = three.
     */
    int missedBeats() default 0;

    /** The name of the bean that reads JSON; empty = the application's mapper. */
    String mapper() default "";
}
