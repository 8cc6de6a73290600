package io.hadron.simulation.controller;

import io.hadron.control.stream.StreamClock;
import io.hadron.core.model.QualifiedName;
import io.hadron.simulation.world.Life;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.OptionalLong;

/**
 * A run with schedules. A run lasts seconds, and cron counts minutes, so schedules get a fast
 * clock.
 *
 * @param pace how much faster that clock runs
 */
public record SchedulePlan(int pace) implements RunPlan {
    public static final QualifiedName STREAM = QualifiedName.of("simulated", "times");

    /** Converts a time of an ordinary clock. Its error grows by the same factor. */
    public long fastMs(long clockMs) {
        return Life.EPOCH_MS + Duration.ofDays(1).toMillis() + (clockMs - Life.EPOCH_MS) * pace;
    }

    public StreamClock clock(InstantSource ordinary) {
        return new StreamClock() {
            @Override
            public Instant instant() {
                return ordinary.instant();
            }

            @Override
            public long keptFrom(long retentionMs) {
                return millis() - retentionMs;
            }

            // A day off the node's own clock, so that drivers keep reading this one.
            @Override
            public OptionalLong agreedMs() {
                return OptionalLong.of(fastMs(millis()));
            }
        };
    }
}
