package io.hadron.bench.compare;

/** The compared brokers. */
enum Side {
    HADRON,
    KAFKA,
    NATS,
    RABBITMQ
}
