package io.hadron.core.compaction;

import java.util.function.LongUnaryOperator;

/**
 * The present on both clocks of a node. A delay is over only when both clocks say so.
 *
 * @param steadyMs never jumps, but means nothing after a restart
 * @param ago returns the time since 1970 that is certainly this many milliseconds in the past, or
 *     {@link Long#MIN_VALUE} while the clock is in doubt
 */
public record ClockReading(long steadyMs, LongUnaryOperator ago) {}
