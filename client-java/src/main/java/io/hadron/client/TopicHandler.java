package io.hadron.client;

/** Receives the messages of a topic subscription. */
@FunctionalInterface
public interface TopicHandler {
    /** Handles one message. An exception is logged, and the message does not come again. */
    void handle(TopicMessage message) throws Exception;
}
