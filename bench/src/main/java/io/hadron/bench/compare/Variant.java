package io.hadron.bench.compare;

import java.util.List;
import java.util.function.Supplier;

/**
 * The circumstances of a load.
 *
 * @param arguments further arguments of {@code bench}
 * @param beside starts other work for the measured part, and returns the action that ends it
 */
record Variant(String name, Broker broker, List<String> arguments, Supplier<Runnable> beside) {
    Variant(String name, Broker broker, String... arguments) {
        this(name, broker, List.of(arguments), () -> () -> {});
    }
}
