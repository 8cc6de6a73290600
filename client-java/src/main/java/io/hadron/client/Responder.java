package io.hadron.client;

/** Answers the requests of a topic. */
@FunctionalInterface
public interface Responder {
    /**
     * Returns the reply. An exception reaches the requester as RESPONDER_FAILED, with its message.
     */
    Event reply(TopicMessage request) throws Exception;
}
