package io.hadron.worker.rate;

import io.hadron.client.Consumer;
import io.hadron.client.Delivery;
import io.hadron.client.ErrorListener;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Publisher;
import io.hadron.client.admin.GroupInfo;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * The message of a rate. Its group is strictly ordered, so a surplus message only waits behind it.
 *
 * @param stream the name of the stream and of its group, with the namespace
 * @param lastAttempt the attempt at which the message is replaced, since groups stop counting at a
 *     limit
 */
record RateMessage(HadronClient client, String stream, int lastAttempt) {
    static final int LAST_ATTEMPT = 10_000;
    private static final Duration SLACK = Duration.ofSeconds(2);

    Consumer subscribe(String member, ErrorListener errors) {
        return client.subscription(stream)
                .group(stream.substring(stream.indexOf('/') + 1))
                .member(member)
                .maxInFlight(1)
                .onError(errors)
                .open();
    }

    /** Publishes a message if the group has none: at first, or after a seek. */
    void ensure() {
        for (GroupInfo.Partition partition : client.admin().group(stream).partitions()) {
            if (partition.lag() == 0 && partition.counts().outstanding() == 0) {
                publish("at-" + partition.offsets().committedEnd());
            }
        }
    }

    /** Lets the next holder have the message after the rest. */
    void passOn(Delivery held, Duration rest) throws InterruptedException {
        if (held.attempt() < lastAttempt) {
            held.nack(rest);
            return;
        }
        long dueNanos = System.nanoTime() + rest.toNanos();
        held.extend(rest.plus(SLACK));
        publish("after-" + held.offset());
        TimeUnit.NANOSECONDS.sleep(dueNanos - System.nanoTime());
        held.ack();
        var _ = client.admin().trim(stream, 0, held.offset());
    }

    private void publish(String id) {
        try (Publisher publisher = client.publisher(stream)) {
            publisher.publish(Event.record(null, "").id(id));
        }
    }
}
