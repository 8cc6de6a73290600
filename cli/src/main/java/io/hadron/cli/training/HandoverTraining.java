package io.hadron.cli.training;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Outcome;
import io.hadron.client.Publisher;
import io.hadron.client.Reader;
import io.hadron.client.Subscription;
import io.hadron.client.admin.NodeMode;
import java.time.Duration;

/**
 * Moves leaders away from a node and back while clients work. Its start cache then has the classes
 * that it would otherwise load while a partition takes no writes.
 */
public final class HandoverTraining {
    private static final String RECORDED_NODE = "1";
    private static final int ROUNDS = 2;
    private static final Duration PHASE = Duration.ofSeconds(2);

    private HandoverTraining() {}

    /** Takes the URL of a cluster, and the name of a stream and its group. */
    public static void main(String[] arguments) {
        String stream = arguments[1];
        try (HadronClient client = HadronClient.connect(arguments[0]);
                Publisher publisher = client.publisher(stream);
                Reader reader = client.reader(stream).open();
                Subscription _ =
                        client.subscription(stream).group(stream).handle(_ -> Outcome.ack())) {
            for (int round = 0; round < ROUNDS; round++) {
                client.admin().nodeMode(RECORDED_NODE, NodeMode.DRAINING);
                work(publisher, reader);
                client.admin().nodeMode(RECORDED_NODE, NodeMode.ACTIVE);
                work(publisher, reader);
            }
        }
    }

    private static void work(Publisher publisher, Reader reader) {
        long began = System.nanoTime();
        for (int key = 0; System.nanoTime() - began < PHASE.toNanos(); key++) {
            publisher.publish(Event.ofType("trained", "{}").key(Integer.toString(key)));
            reader.poll(Duration.ZERO);
        }
    }
}
