package io.hadron.gateway.topics;

/**
 * A message was sent to the present listeners of a topic, if there are any.
 *
 * @param published the number of messages
 */
record TopicReceipt(String topic, int published) {}
