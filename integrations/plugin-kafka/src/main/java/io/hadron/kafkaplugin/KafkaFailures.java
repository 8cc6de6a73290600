package io.hadron.kafkaplugin;

import io.hadron.plugin.Fatal;
import io.hadron.plugin.Unusable;
import java.io.IOException;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidTimestampException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.RecordBatchTooLargeException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.UnsupportedCompressionTypeException;
import org.apache.kafka.common.errors.UnsupportedForMessageFormatException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/** Sorts the failures of Kafka's clients. Unknown ones are retried, since a retry loses nothing. */
final class KafkaFailures {
    private KafkaFailures() {}

    static Exception ofRead(String topic, Exception failure) {
        return sort(topic, failure, false);
    }

    static Exception ofWrite(String topic, Exception failure) {
        return sort(topic, failure, true);
    }

    private static Exception sort(String topic, Exception failure, boolean writing) {
        String subject = "the Kafka topic " + topic;
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            Exception sorted =
                    switch (cause) {
                        case InterruptException _ -> new InterruptedException();
                        // A rotation changes the broker and the files one after another.
                        case AuthenticationException _ ->
                                new IOException(
                                        "Signing in to Kafka has failed. Check the Account's secrets, sasl.mechanism and security.protocol.",
                                        cause);
                        case AuthorizationException _ ->
                                new Unusable(
                                        "The Account lacks a right on "
                                                + subject
                                                + ". Grant it, and retry the connector.",
                                        cause);
                        case RecordTooLargeException _, RecordBatchTooLargeException _ ->
                                new Fatal(
                                        "A record is too large for "
                                                + subject
                                                + ". Raise the topic's max.message.bytes and the Account's max.request.size, and retry the connector.",
                                        cause);
                        case InvalidRecordException _, InvalidTimestampException _ ->
                                new Fatal(
                                        "A record is not valid for "
                                                + subject
                                                + ". Check the topic's rules for keys and timestamps, and retry the connector.",
                                        cause);
                        case UnknownTopicOrPartitionException _ -> {
                            // A broker that lags gives this answer too, so both kinds keep trying.
                            // A sink also keeps its records.
                            String text =
                                    "Kafka does not know the topic "
                                            + topic
                                            + ". Create it, or correct config.topic.";
                            yield writing ? new Unusable(text) : new IOException(text);
                        }
                        case UnsupportedCompressionTypeException _ ->
                                new Unusable(
                                        "The brokers refuse the codec for "
                                                + subject
                                                + ". Change the Account's compression.type, and retry the connector.",
                                        cause);
                        case UnsatisfiedLinkError _, ExceptionInInitializerError _ ->
                                new IOException(
                                        "The worker cannot load a codec for "
                                                + subject
                                                + ". If its temporary folder is full or noexec, restart it with HADRON_JVM_OPTS=-Djava.io.tmpdir=DIR.",
                                        cause);
                        // The client takes the first bytes of any answer for its length.
                        case OutOfMemoryError _ ->
                                new IOException(
                                        "An answer for "
                                                + subject
                                                + " does not fit into memory. Check that the Account's security.protocol fits the port, or raise HADRON_HEAP.",
                                        cause);
                        case InvalidTopicException _,
                                UnsupportedVersionException _,
                                UnsupportedForMessageFormatException _ ->
                                new Unusable(
                                        "The brokers cannot serve "
                                                + subject
                                                + ". Use an ordinary topic of Kafka 2.8 or newer.",
                                        cause);
                        // Its subclasses are answers of brokers.
                        case InvalidConfigurationException e
                                when e.getClass() == InvalidConfigurationException.class ->
                                new Unusable(
                                        "Kafka's client refuses the Account. Give certificates as PEM and the key as PKCS #8, and retry the connector.",
                                        cause);
                        default -> null;
                    };
            if (sorted != null) {
                return sorted;
            }
        }
        return new IOException(
                "A call to "
                        + subject
                        + " has failed"
                        + (writing ? "; its outcome is UNKNOWN" : "")
                        + ". If this lasts, check the brokers, and the Account's endpoint and security.protocol.",
                failure);
    }
}
