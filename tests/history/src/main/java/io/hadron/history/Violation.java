package io.hadron.history;

/** A broken promise, with a description. */
public record Violation(Rule rule, String text) {

    @Override
    public String toString() {
        return rule + ": " + text;
    }
}
