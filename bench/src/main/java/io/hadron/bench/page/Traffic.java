package io.hadron.bench.page;

import io.hadron.bench.sustain.Shape;

/**
 * The stream and the clients of a load whose sides take turns.
 *
 * @param rate records a second; 0 = as many as the client takes
 * @param retainedBytes retention of each partition; 0 = none
 */
record Traffic(Shape shape, double rate, int retainedBytes) {
    static final int LIGHT_RATE = 3_300;

    static Traffic of(Load load) {
        return switch (load) {
            case SINGLE, JOURNAL_SINGLE -> new Traffic(Shape.SINGLE, 0, 0);
            case HANDLED, JOURNAL_HANDLED, COLD, FOOTPRINT ->
                    new Traffic(Shape.HANDLED, LIGHT_RATE, 0);
            case HEAVY -> new Traffic(Shape.HANDLED, 30_000, 256 << 20);
            case MEDIUM -> new Traffic(Shape.HANDLED, 10_000, 0);
            case BACKLOG -> new Traffic(Shape.BULK, 0, 0);
            case SMALL_BACKLOG -> new Traffic(Shape.SMALL, 0, 0);
            case RETAINED -> new Traffic(Shape.HANDLED, 10_000, 32 << 20);
            case FULL -> new Traffic(Shape.BULK, 0, 128 << 20);
            case SHARED -> new Traffic(Shape.SHARED, LIGHT_RATE, 0);
            case KEYED -> new Traffic(Shape.KEYED, LIGHT_RATE, 0);
            case COST,
                    LARGE_COMMIT,
                    CLIENT_MEMORY,
                    PARTITIONS,
                    MILLION,
                    TEN_MILLION,
                    CONSUME,
                    IDLE,
                    WORKFLOWS,
                    WORKFLOW,
                    CLUSTER_WORKFLOWS,
                    CLUSTER_WORKFLOW ->
                    throw new IllegalArgumentException(load + " takes no turns on a stream");
        };
    }
}
