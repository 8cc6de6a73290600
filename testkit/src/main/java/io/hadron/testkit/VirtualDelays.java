package io.hadron.testkit;

import io.hadron.client.Event;
import io.hadron.proto.batch.RecordHeader;
import io.hadron.proto.batch.ReservedHeaders;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.function.UnaryOperator;

/**
 * Moves the delay of each event from the real clock, by which the application has computed it, to
 * the broker's clock.
 */
record VirtualDelays(InstantSource broker) implements UnaryOperator<Event> {
    @Override
    public Event apply(Event event) {
        for (RecordHeader header : event.headers()) {
            byte[] value = header.value();
            long dueMs =
                    header.key().equals(ReservedHeaders.DELIVER_AT) && value != null
                            ? ReservedHeaders.number(ByteBuffer.wrap(value))
                            : -1;
            if (dueMs >= 0) {
                return event.deliverAt(
                        broker.instant().plusMillis(dueMs - System.currentTimeMillis()));
            }
        }
        return event;
    }
}
