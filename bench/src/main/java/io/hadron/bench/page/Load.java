package io.hadron.bench.page;

import static io.hadron.bench.page.Contender.BARE;
import static io.hadron.bench.page.Contender.BEFORE;
import static io.hadron.bench.page.Contender.DBOS;
import static io.hadron.bench.page.Contender.HADRON;
import static io.hadron.bench.page.Contender.KAFKA;
import static io.hadron.bench.page.Contender.KAFKA_CLIENT;
import static io.hadron.bench.page.Contender.KAFKA_SYNC;
import static io.hadron.bench.page.Contender.NO_JOURNAL;
import static io.hadron.bench.page.Contender.PYTHON;
import static io.hadron.bench.page.Contender.RABBITMQ;
import static io.hadron.bench.page.Contender.READER;
import static io.hadron.bench.page.Contender.RESTATE;

import java.util.List;
import java.util.stream.Stream;

/** A measurement, which gives the figures of one or more rows. Loads run in this order. */
enum Load {
    RETAINED(Part.SPEED, 10, KAFKA),
    SINGLE(Part.SPEED, 2, KAFKA, KAFKA_CLIENT, KAFKA_SYNC),
    HEAVY(Part.SPEED, 5, KAFKA, READER, KAFKA_CLIENT, KAFKA_SYNC),
    MEDIUM(Part.SPEED, 5, KAFKA, READER, KAFKA_CLIENT),
    HANDLED(Part.SPEED, 8, KAFKA, KAFKA_CLIENT, KAFKA_SYNC),
    BACKLOG(Part.SPEED, 2, KAFKA),
    SMALL_BACKLOG(Part.SPEED, 2, KAFKA),
    FULL(Part.SPEED, 5, BARE, KAFKA),
    SHARED(Part.SPEED, 4, KAFKA, KAFKA_CLIENT),
    COLD(Part.SPEED, 0, KAFKA),
    /** The last of its part, since its partitions keep a resting cluster busy. */
    KEYED(Part.SPEED, 5, KAFKA),
    JOURNAL_SINGLE(Part.JOURNAL, 4, NO_JOURNAL, BEFORE),
    JOURNAL_HANDLED(Part.JOURNAL, 8, NO_JOURNAL, BEFORE),
    COST(Part.COUNTS, 0),
    LARGE_COMMIT(Part.COUNTS, 0),
    FOOTPRINT(Part.COUNTS, 40),
    CLIENT_MEMORY(Part.COUNTS, 0),
    PARTITIONS(Part.RESTARTS, 0, BEFORE),
    MILLION(Part.RESTARTS, 0),
    TEN_MILLION(Part.RESTARTS, 0),
    CONSUME(Part.OTHER, 300, RABBITMQ),
    IDLE(Part.OTHER, 313, KAFKA),
    WORKFLOWS(Part.WORKFLOWS, 5, RESTATE, PYTHON, DBOS),
    WORKFLOW(Part.WORKFLOWS, 2, RESTATE, PYTHON, DBOS),
    CLUSTER_WORKFLOWS(Part.WORKFLOW_CLUSTER, 5, RESTATE, PYTHON, DBOS),
    CLUSTER_WORKFLOW(Part.WORKFLOW_CLUSTER, 2, RESTATE, PYTHON, DBOS);

    final Part part;

    /** The usual length of a side's turn; 0 = until the work is done. */
    final int seconds;

    @SuppressWarnings("ImmutableEnumChecker") // an unmodifiable list
    final List<Contender> sides;

    Load(Part part, int seconds, Contender... others) {
        this.part = part;
        this.seconds = seconds;
        sides = Stream.concat(Stream.of(HADRON), Stream.of(others)).toList();
    }

    /** Returns whether one workflow runs at a time. */
    boolean isAlone() {
        return this == WORKFLOW || this == CLUSTER_WORKFLOW;
    }

    /** Returns whether groups catch up on a stream that is filled once. */
    boolean isBacklog() {
        return this == BACKLOG || this == SMALL_BACKLOG;
    }

    /** Returns the number of rounds that make a row complete. */
    int rounds() {
        return part.takesTurns() ? 3 : 1;
    }
}
