package io.hadron.outbox;

import java.util.Set;

/**
 * A column as the database's catalog describes it.
 *
 * @param length the most characters of a text; 0 = no limit that matters
 */
record Column(String name, Kind kind, int length, Set<Trait> traits) {
    enum Kind {
        TEXT,
        BINARY,
        /** An integer or a decimal number. */
        NUMBER,
        BOOLEAN,
        /** A point in time. */
        INSTANT,
        /** A date or a time without a zone. */
        LOCAL_TIME,
        /** The number of a large object in PostgreSQL. */
        LARGE_OBJECT,
        OTHER
    }

    enum Trait {
        NOT_NULL,
        /** New rows get a value unless the application gives one. */
        DEFAULT,
        /** The default counts up. */
        COUNTER,
        /** A part of the primary key. */
        PRIMARY,
        /** A unique index has only this column. */
        UNIQUE
    }

    Column {
        traits = Set.copyOf(traits);
    }

    boolean is(Trait trait) {
        return traits.contains(trait);
    }

    boolean isTime() {
        return kind == Kind.INSTANT || kind == Kind.LOCAL_TIME;
    }
}
