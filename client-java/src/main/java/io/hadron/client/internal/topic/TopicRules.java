package io.hadron.client.internal.topic;

import io.hadron.client.Event;
import io.hadron.client.Fault;
import io.hadron.client.HadronException;
import io.hadron.client.internal.cluster.Lane;
import io.hadron.client.internal.net.Failures;
import io.hadron.client.internal.net.SingleRecords;
import io.hadron.client.internal.text.TopicText;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.TopicNames;
import io.hadron.proto.batch.BatchBuilder;
import io.hadron.proto.batch.RecordHeader;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;

/** Checks names and sizes before anything is sent. */
public final class TopicRules {
    private TopicRules() {}

    /** Returns the topic, or throws {@link HadronException.Invalid}. */
    static String topic(String topic) {
        return checked(topic, false);
    }

    /** Throws {@link HadronException.Invalid} if the message could not be published. */
    public static void check(Lane lane, String topic, Event event) {
        topic(topic);
        bound(event, headers(lane, event));
    }

    static String pattern(String pattern) {
        return checked(pattern, true);
    }

    private static String checked(String name, boolean pattern) {
        String problem = TopicText.problem(name, pattern);
        if (problem != null) {
            throw Failures.of(ErrorCode.INVALID_NAME, problem);
        }
        return name;
    }

    static List<RecordHeader> headers(Lane lane, Event event) {
        return event.publishedHeaders(() -> UUID.randomUUID().toString(), lane.options().name());
    }

    /**
     * Returns an upper bound of the message's size as a batch of its own, or throws {@link
     * HadronException.Invalid}.
     */
    static int bound(Event event, List<RecordHeader> headers) {
        byte[] key = event.key();
        byte[] value = event.value();
        long bound =
                BatchBuilder.singleRecordBound(
                        key == null ? 0 : key.length, value == null ? 0 : value.length, headers);
        if (bound > TopicNames.MAX_BATCH_BYTES) {
            throw HadronException.of(
                    Fault.of(
                                    ErrorCode.RECORD_TOO_LARGE,
                                    "a topic message of "
                                            + bound
                                            + " bytes, "
                                            + TopicNames.MAX_BATCH_BYTES
                                            + " are allowed")
                            .withAdvice("Split the message, or publish it to a stream."));
        }
        return (int) bound;
    }

    /** Returns a request or a reply as a batch. */
    static ByteBuffer single(Lane lane, Event event) {
        List<RecordHeader> headers = headers(lane, event);
        bound(event, headers);
        return SingleRecords.write(lane.clock().timestampOf(event), event, headers);
    }
}
