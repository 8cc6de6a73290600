package io.hadron.server.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Thins out the warnings and errors of Kafka's libraries. They report each write that meets a
 * fail-over, and each malformed subscription of a client, with a stack trace.
 */
public final class KafkaNoise extends Filter<ILoggingEvent> {
    private static final String LIBRARIES = "org.apache.kafka.";
    private static final Set<String> FAIL_OVERS =
            Set.of(
                    LIBRARIES + "common.errors.NotLeaderOrFollowerException",
                    LIBRARIES + "common.errors.NotCoordinatorException");
    private static final int LINES_PER_MINUTE = 20;

    /** The messages of this minute. */
    private final Set<String> seen = new HashSet<>();

    private long minute;

    @Override
    public FilterReply decide(ILoggingEvent event) {
        if (!event.getLoggerName().startsWith(LIBRARIES)
                || !event.getLevel().isGreaterOrEqual(Level.WARN)) {
            return FilterReply.NEUTRAL;
        }
        IThrowableProxy thrown = event.getThrowableProxy();
        boolean expected = thrown != null && FAIL_OVERS.contains(thrown.getClassName());
        return !expected && isNew(event) ? FilterReply.NEUTRAL : FilterReply.DENY;
    }

    private synchronized boolean isNew(ILoggingEvent event) {
        long now = TimeUnit.MILLISECONDS.toMinutes(event.getTimeStamp());
        if (now != minute) {
            minute = now;
            seen.clear();
        }
        return seen.size() < LINES_PER_MINUTE && seen.add(event.getMessage());
    }
}
