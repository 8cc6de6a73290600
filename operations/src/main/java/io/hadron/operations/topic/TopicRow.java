package io.hadron.operations.topic;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.hadron.client.TopicMessage;
import io.hadron.operations.data.RecordContents;
import io.hadron.operations.data.RecordJson;

/**
 * A message of a topic.
 *
 * @param dropped the number of messages that this listener has lost just before this one, because
 *     it was too slow
 */
public record TopicRow(String topic, @JsonUnwrapped RecordContents contents, long dropped) {
    public static TopicRow of(TopicMessage message, RecordJson records) {
        return new TopicRow(message.topic(), records.contents(message), message.dropped());
    }
}
