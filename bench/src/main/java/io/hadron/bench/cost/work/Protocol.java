package io.hadron.bench.cost.work;

/** The path by which a client enters a node. */
public enum Protocol {
    NATIVE,
    KAFKA,
    HTTP
}
