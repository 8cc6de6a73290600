package io.hadron.bench.compare;

/** The compared brokers. */
public enum Side {
    HADRON,
    KAFKA,
    NATS,
    RABBITMQ,
    RESTATE,
    POSTGRES
}
