package io.hadron.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.core.spi.FilterReply;
import io.hadron.server.logging.KafkaNoise;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Lives here since the filter names the library's exceptions, which the server does not see. */
class KafkaNoiseTest {
    private final KafkaNoise filter = new KafkaNoise();

    private boolean passes(Class<?> logger, Errors error, long timeMs) {
        LoggingEvent event = new LoggingEvent();
        event.setLoggerName(logger.getName());
        event.setLevel(Level.ERROR);
        event.setMessage("a write has failed");
        event.setThrowableProxy(new ThrowableProxy(error.exception()));
        event.setTimeStamp(timeMs);
        return filter.decide(event) != FilterReply.DENY;
    }

    @Test
    void failOversAreDroppedAndOtherErrorsComeOnceAMinute() {
        assertThat(passes(Errors.class, Errors.NOT_COORDINATOR, 0)).isFalse();
        assertThat(passes(Errors.class, Errors.NOT_LEADER_OR_FOLLOWER, 0)).isFalse();
        assertThat(passes(Errors.class, Errors.CORRUPT_MESSAGE, 0)).isTrue();
        assertThat(passes(Errors.class, Errors.CORRUPT_MESSAGE, 1)).isFalse();
        assertThat(passes(KafkaListener.class, Errors.CORRUPT_MESSAGE, 1)).isTrue();
        assertThat(passes(Errors.class, Errors.CORRUPT_MESSAGE, 60_000)).isTrue();
    }
}
