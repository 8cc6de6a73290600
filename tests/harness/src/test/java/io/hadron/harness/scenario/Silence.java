package io.hadron.harness.scenario;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/** Discards the output of scenarios in tests. Problems are part of the result. */
final class Silence {
    static final PrintStream STREAM =
            new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8);

    private Silence() {}
}
