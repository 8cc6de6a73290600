package io.hadron.bench.page;

/** A side of a row. */
enum Contender {
    HADRON("Hadron"),
    KAFKA_CLIENT("Hadron, Kafka's client"),
    READER("Hadron, reader"),
    PYTHON("Hadron, Python workers"),
    KAFKA("Kafka without sync"),
    KAFKA_SYNC("Kafka with sync"),
    RABBITMQ("RabbitMQ"),
    RESTATE("Restate"),
    DBOS("DBOS"),
    BARE("bare writers"),
    NO_JOURNAL("without the journal"),
    BEFORE("earlier build");

    final String title;

    Contender(String title) {
        this.title = title;
    }

    /** Returns whether this side is the divisor of ratios. */
    boolean isPeer() {
        return host() != HADRON;
    }

    /** Returns whether a row is worthless without this side. */
    boolean isEssential() {
        return this == HADRON
                || this == KAFKA
                || this == RABBITMQ
                || this == RESTATE
                || this == NO_JOURNAL;
    }

    boolean hasKafkaClient() {
        return this == KAFKA_CLIENT || host() == KAFKA;
    }

    /** Returns the side whose cluster serves this one. */
    Contender host() {
        return switch (this) {
            case KAFKA_CLIENT, READER, PYTHON -> HADRON;
            case KAFKA_SYNC -> KAFKA;
            case HADRON, KAFKA, RABBITMQ, RESTATE, DBOS, BARE, NO_JOURNAL, BEFORE -> this;
        };
    }
}
