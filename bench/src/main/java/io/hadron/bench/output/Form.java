package io.hadron.bench.output;

/** Output formats. */
public enum Form {
    TABLE,
    JSON
}
