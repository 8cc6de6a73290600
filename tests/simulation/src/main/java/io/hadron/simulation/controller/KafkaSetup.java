package io.hadron.simulation.controller;

import java.util.List;
import java.util.stream.Stream;

/**
 * The control groups of a run with Kafka's transactions.
 *
 * @param partitions two partitions that only these transactions write to
 */
public record KafkaSetup(long controller, List<Long> partitions) {
    public List<Long> groups() {
        return Stream.concat(partitions.stream(), Stream.of(controller)).toList();
    }
}
