package io.hadron.operations.planted;

import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine;

/** Planted: an operation that uses its host. Only {@link #time} is allowed. */
public final class LocalOperation {
    void print() {
        System.out.println("done");
    }

    int prompt() throws IOException {
        return System.in.read();
    }

    Object flags() {
        return new CommandLine(this);
    }

    Object file() {
        return Path.of("orders");
    }

    Object process() {
        return new ProcessBuilder("true");
    }

    Object variable() {
        return System.getenv();
    }

    long time() {
        return System.nanoTime();
    }
}
