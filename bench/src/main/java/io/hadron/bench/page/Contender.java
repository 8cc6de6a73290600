package io.hadron.bench.page;

/** A side of a row. */
enum Contender {
    HADRON("Hadron"),
    KAFKA_CLIENT("Hadron, Kafka's client"),
    KAFKA("Kafka without sync"),
    KAFKA_SYNC("Kafka with sync"),
    RABBITMQ("RabbitMQ"),
    BARE("bare writers"),
    NO_JOURNAL("without the journal"),
    BEFORE("earlier build");

    final String title;

    Contender(String title) {
        this.title = title;
    }

    /** Returns whether this side is the divisor of ratios. */
    boolean isPeer() {
        return this != HADRON && this != KAFKA_CLIENT;
    }

    /** Returns whether a row is worthless without this side. */
    boolean isEssential() {
        return this == HADRON || this == KAFKA || this == RABBITMQ || this == NO_JOURNAL;
    }

    boolean hasKafkaClient() {
        return this == KAFKA_CLIENT || host() == KAFKA;
    }

    /** Returns the side whose cluster serves this one. */
    Contender host() {
        return this == KAFKA_CLIENT ? HADRON : this == KAFKA_SYNC ? KAFKA : this;
    }
}
