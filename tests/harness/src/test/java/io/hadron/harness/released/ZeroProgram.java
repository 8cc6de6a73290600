package io.hadron.harness.released;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Message;
import io.hadron.client.Outcome;
import io.hadron.client.Publisher;
import io.hadron.client.Reader;
import io.hadron.client.StartAt;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/** Works with the first record of a stream. Uses only the API of the first release. */
@SuppressWarnings("deprecation") // runs with the released client
public final class ZeroProgram {
    private ZeroProgram() {}

    /** Takes the cluster's URL, and the name of a stream and its group. */
    public static void main(String[] arguments) {
        String name = arguments[1];
        try (HadronClient client = HadronClient.builder(arguments[0]).connect();
                Publisher publisher = client.publisher(name)) {
            say("published", publisher.publish(Event.record("a", "a")).offset());
            say("read", read(client, name).offset());
            say("acked", settle(client, name, Outcome.ack()));
            say("lag after the seek", client.admin().seek(name, StartAt.offset(0), 0).lag());
            say("rejected", settle(client, name, Outcome.reject("bad")));
            Message letter = read(client, name + "-dead");
            say("letter " + letter.valueText(), letter.offset());
        }
    }

    private static Message read(HadronClient client, String stream) {
        try (Reader reader = client.reader(stream).from(StartAt.offset(0)).open()) {
            return Objects.requireNonNull(reader.poll(Duration.ofMinutes(1)));
        }
    }

    /** Returns the offset of the next message, once the group has finished it. */
    private static long settle(HadronClient client, String name, Outcome outcome) {
        CompletableFuture<Long> offset = new CompletableFuture<>();
        try (var _ =
                client.subscription(name)
                        .group(name)
                        .handle(delivery -> {
                            offset.complete(delivery.offset());
                            return outcome;
                        })) {
            while (!offset.isDone() || client.admin().group(name).lag() > 0) {
                LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
            }
            return offset.join();
        }
    }

    private static void say(String step, long number) {
        System.out.println(step + " " + number);
    }
}
