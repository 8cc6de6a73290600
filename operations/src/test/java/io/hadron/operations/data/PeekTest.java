package io.hadron.operations.data;

import static io.hadron.operations.LocalCall.ORDERS;
import static io.hadron.operations.LocalCall.valuesOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Message;
import io.hadron.client.StartAt;
import io.hadron.operations.LocalCall;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class PeekTest {
    @AutoClose private final LocalCall call = LocalCall.start();

    @Test
    void readsFromAnOffsetOrTheNewest() {
        call.order("a");
        long second = call.order("b");
        call.order("c");
        Peek peek = new Peek(call, ORDERS, null, RecordFilter.ALL);
        List<Message> found = new ArrayList<>();
        peek.from(StartAt.offset(second), found::add);
        assertThat(valuesOf(found)).containsExactly("b", "c");
        assertThat(valuesOf(peek.newest(1))).containsExactly("c");
    }

    @Test
    void filtersInBothDirections() {
        List.of("aabaaab", "aaab", "x", "aab").forEach(call::order);
        long end = call.order("aaab!");
        Peek peek =
                new Peek(
                        call,
                        ORDERS,
                        null,
                        new RecordFilter(null, null, "aaab", StartAt.offset(end)));
        List<Message> found = new ArrayList<>();
        peek.from(StartAt.first(), found::add);
        assertThat(valuesOf(found)).containsExactly("aabaaab", "aaab");
        assertThat(valuesOf(peek.newest(1))).containsExactly("aaab");
    }

    @Test
    void aTimeWithoutAZoneIsInTheZoneOfTheCall() {
        assertThat(Starts.parse(call, "--from", "2026-01-01 09:00"))
                .isEqualTo(StartAt.time(Instant.parse("2026-01-01T00:00:00Z")));
    }
}
