package io.hadron.operations.series;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * One line of a chart.
 *
 * @param field its name in a sample
 */
record Measure(String name, String field, Form form) {

    enum Form {
        /** Growth within an interval, shown per second, and summed over the nodes. */
        RATE,
        /** A present value, summed over the nodes. */
        LEVEL,
        /** The worst value of all nodes within a step. */
        PEAK,
        /** A peak in microseconds, shown in milliseconds. Zero means that nothing was measured. */
        LATENCY
    }

    Measure(String name, Form form) {
        this(name, name, form);
    }

    /** Returns the value in a row of a sample; NaN = none. */
    double read(JsonNode row, long intervalMs) {
        double value = row.path(field).asDouble(Double.NaN);
        return switch (form) {
            case RATE -> value * 1_000 / intervalMs;
            case LEVEL, PEAK -> value;
            case LATENCY -> value == 0 ? Double.NaN : value / 1_000;
        };
    }

    /** Joins the values of two nodes. */
    double join(double a, double b) {
        return switch (form) {
            case RATE, LEVEL -> a + b;
            case PEAK, LATENCY -> Math.max(a, b);
        };
    }
}
