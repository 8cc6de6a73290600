package io.hadron.bench.page;

import static io.hadron.bench.page.Contender.BARE;
import static io.hadron.bench.page.Contender.BEFORE;
import static io.hadron.bench.page.Contender.HADRON;
import static io.hadron.bench.page.Contender.KAFKA;
import static io.hadron.bench.page.Contender.KAFKA_CLIENT;
import static io.hadron.bench.page.Contender.KAFKA_SYNC;
import static io.hadron.bench.page.Contender.NO_JOURNAL;
import static io.hadron.bench.page.Contender.RABBITMQ;

import java.util.List;
import java.util.stream.Stream;

/** A measurement, which gives the figures of one or more rows. Loads run in this order. */
enum Load {
    RETAINED(Part.SPEED, 10, KAFKA),
    SINGLE(Part.SPEED, 2, KAFKA, KAFKA_CLIENT, KAFKA_SYNC),
    SEARCH(Part.SPEED, 3, KAFKA, KAFKA_CLIENT, KAFKA_SYNC),
    HANDLED(Part.SPEED, 8, KAFKA, KAFKA_CLIENT, KAFKA_SYNC),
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
    IDLE(Part.OTHER, 313, KAFKA);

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

    /** Returns the number of rounds that make a row complete. */
    int rounds() {
        return part.takesTurns() ? 3 : 1;
    }
}
