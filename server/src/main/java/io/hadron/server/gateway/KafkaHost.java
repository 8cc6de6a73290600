package io.hadron.server.gateway;

/** The former name of its parent, until all areas import that. */
public interface KafkaHost extends io.hadron.server.kafka.KafkaHost {}
