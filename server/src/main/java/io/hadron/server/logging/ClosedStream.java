package io.hadron.server.logging;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;

/**
 * Drops the stack trace that gRPC logs when a peer dies before the controller has answered it. The
 * node reports the lost peer in one line. Other errors of streams are kept.
 */
public final class ClosedStream extends Filter<ILoggingEvent> {
    private static final String LIBRARY = "org.apache.ratis.thirdparty.";
    private static final String MESSAGE = "Stream closed before write could take place";

    @Override
    public FilterReply decide(ILoggingEvent event) {
        IThrowableProxy thrown = event.getThrowableProxy();
        boolean closed = thrown != null && MESSAGE.equals(thrown.getMessage());
        return closed && event.getLoggerName().startsWith(LIBRARY)
                ? FilterReply.DENY
                : FilterReply.NEUTRAL;
    }
}
