package io.hadron.client;

/** A message of a topic. Its {@link #stream} is the topic; partition and offset are -1. */
public interface TopicMessage extends Message {
    /** Returns the topic on which the message was published. */
    default String topic() {
        return stream();
    }

    /**
     * Returns the number of messages that this subscription lost just before this one, because it
     * was more than 8 MiB behind.
     */
    long dropped();
}
