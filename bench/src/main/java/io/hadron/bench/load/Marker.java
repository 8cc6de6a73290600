package io.hadron.bench.load;

/**
 * Lines that a load process prints at the start and the end of the measured part, and after the
 * whole load. It waits for an input line after each.
 */
public enum Marker {
    BEGIN("measuring"),
    END("measured"),
    DONE("ended with exit code");

    private final String line;

    Marker(String line) {
        this.line = line;
    }

    public String line() {
        return line;
    }
}
