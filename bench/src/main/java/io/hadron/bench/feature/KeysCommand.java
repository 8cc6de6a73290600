package io.hadron.bench.feature;

import io.hadron.bench.load.BulkPublish;
import io.hadron.client.Event;
import io.hadron.client.GroupOptions;
import io.hadron.client.HadronClient;
import io.hadron.client.Outcome;
import io.hadron.client.Subscription;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;

/**
 * A group that is ordered by key, against an unordered one. In the last variant one key always
 * fails.
 */
@Command(
        name = "keys",
        mixinStandardHelpOptions = true,
        description =
                "Consumes 10,000 keys, 64 messages at a time with 1 ms of work each, with and without order by key.")
public final class KeysCommand extends FeatureCommand {
    private static final int KEYS = 10_000;
    private static final int RECORDS = 60_000;
    private static final int IN_FLIGHT = 64;

    @Override
    List<String> variants() {
        return List.of("unordered", "key", "key-failing");
    }

    @Override
    double run(HadronClient client, String variant, String stream) throws InterruptedException {
        client.admin().createStream(stream);
        SplittableRandom random = new SplittableRandom(1);
        int[] keys = random.ints(RECORDS, 0, KEYS).toArray();
        byte[] value = new byte[1024];
        BulkPublish.send(
                client, stream, RECORDS, i -> Event.record(null, value).key("key-" + keys[i]));
        byte[] failing =
                variant.equals("key-failing")
                        ? ("key-" + keys[0]).getBytes(StandardCharsets.UTF_8)
                        : null;
        int wanted =
                (int) Arrays.stream(keys).filter(key -> failing == null || key != keys[0]).count();
        CountDownLatch left = new CountDownLatch(wanted);
        GroupOptions options =
                GroupOptions.defaults()
                        .withOrdering(
                                variant.equals("unordered")
                                        ? GroupOptions.Ordering.NONE
                                        : GroupOptions.Ordering.KEY);
        try (Subscription _ =
                client.subscription(stream)
                        .group(stream)
                        .createGroup(options)
                        .maxInFlight(IN_FLIGHT)
                        .parallelism(IN_FLIGHT)
                        .handle(message -> {
                            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
                            if (Arrays.equals(message.key(), failing)) {
                                return Outcome.retryLater(Duration.ofMillis(10));
                            }
                            left.countDown();
                            return Outcome.ack();
                        })) {
            long start = System.nanoTime();
            if (!left.await(5, TimeUnit.MINUTES)) {
                throw new IllegalStateException(left.getCount() + " messages did not arrive");
            }
            return wanted / ((System.nanoTime() - start) / 1e9);
        }
    }
}
