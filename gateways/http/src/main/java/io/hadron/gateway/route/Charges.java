package io.hadron.gateway.route;

import io.hadron.operations.Figures;
import io.hadron.server.gateway.HttpExchange;
import io.hadron.server.gateway.MemoryBudget;

/** The memory that one request holds of the node's budget, until its exchange ends. */
final class Charges {
    /** A small answer needs no room: the number of connections bounds them. */
    private static final long FREE_BYTES = 8 << 10;

    private final HttpExchange exchange;
    private final long mostBytes;
    private long bodyBytes;
    private long reserved;
    private long answered;

    Charges(HttpExchange exchange, MemoryBudget budget) {
        this.exchange = exchange;
        this.mostBytes = budget.limit() - budget.limit() / 8;
    }

    /**
     * The port has charged the body. It counts here, or a request that can never fit would be told
     * to try again.
     */
    void body(long bytes) {
        bodyBytes = bytes;
    }

    void reserve(long bytes) {
        if (bodyBytes + reserved + bytes > mostBytes) {
            throw ApiFailure.tooLarge(
                    "the request needs more than " + Figures.size(mostBytes) + " of memory",
                    "Send less, or ask for less, at a time.");
        }
        if (!exchange.tryReserve(bytes)) {
            throw ApiFailure.overloaded(
                    "other HTTP requests hold the memory that this one needs",
                    "Try again in a second, or use another node.");
        }
        reserved += bytes;
    }

    /**
     * Charges a part of the answer. The answer replaces the handler's data, and takes over their
     * room.
     */
    void answer(long bytes) {
        answered += bytes;
        if (answered > reserved + FREE_BYTES) {
            reserve(answered - reserved);
        }
    }

    long answered() {
        return answered;
    }
}
