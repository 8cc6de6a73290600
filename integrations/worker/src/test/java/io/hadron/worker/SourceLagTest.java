package io.hadron.worker;

import io.hadron.operations.Call;
import io.hadron.operations.Json;
import io.hadron.operations.connector.ConnectorOperations;
import io.hadron.plugin.Context;
import io.hadron.plugin.Emitter;
import io.hadron.plugin.Fatal;
import io.hadron.plugin.Lag;
import io.hadron.plugin.Next;
import io.hadron.plugin.Source;
import io.hadron.plugin.SourceFactory;
import io.hadron.plugin.Split;
import io.hadron.plugin.Splits;
import io.hadron.worker.load.Pushes;
import io.hadron.worker.report.MetricsPage;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class SourceLagTest extends WithWorkers {
    private final AtomicInteger end = new AtomicInteger(10);
    private final AtomicInteger listings = new AtomicInteger();

    /** Each shard reads one record. Then it ends, parks, rests or runs on, as its name says. */
    private final class Shards implements SourceFactory, Source {
        @Override
        public String name() {
            return "script";
        }

        @Override
        public boolean measuresLag() {
            return true;
        }

        @Override
        public Source open(Context context) {
            return this;
        }

        @Override
        public void list(Splits found) {
            listings.incrementAndGet();
            Stream.of("ends", "parks", "rests", "runs").map(Split::endless).forEach(found::add);
        }

        @Override
        public Next read(Split split, byte[] checkpoint, Emitter out) {
            if (checkpoint.length == 0) {
                return Next.again(new byte[1]);
            }
            return switch (split.id()) {
                case "ends" -> Next.done();
                case "parks" -> throw new Fatal("bad");
                case "rests" -> Next.again(checkpoint, Duration.ofHours(1));
                default -> {
                    calls.incrementAndGet();
                    yield Next.again(checkpoint, Duration.ofMillis(20));
                }
            };
        }

        @Override
        public Lag lag(Map<Split, byte[]> checkpoints) throws IOException {
            int records = end.get();
            if (records < 0) {
                throw new IOException("no answer");
            }
            return Lag.of(
                    checkpoints.values().stream().mapToLong(read -> records - read.length).sum(),
                    Duration.ofSeconds(90));
        }
    }

    private void awaitStatus(String field, String value) {
        Call call = new Pushes(tenant.client(), tenant.name());
        TestCluster.await(
                field + " " + value,
                () ->
                        Json.tree(ConnectorOperations.status(call, tenant.document("c")))
                                .path(field)
                                .asText()
                                .matches(value));
    }

    @Test
    void allUnfinishedShardsCountOnceAlsoForNewWorkersDuringAPause() {
        connect("config: {poll: 100ms}");
        Worker first = tenant.worker("w1", 2, new Shards());
        awaitStatus("lag", "27");
        // An ended shard counts while an older task is due, which a pause would prolong.
        listings.set(0);
        calls.set(0);
        TestCluster.await("newer tasks", () -> listings.get() > 1 && calls.get() > 1);
        tenant.client().admin().pause(tenant.document("c").group());
        first.close();
        end.set(100);
        Worker second = tenant.worker("w2", 2, new Shards());
        tenant.worker("w3", 2, new Shards());
        awaitStatus("lag", "297");
        awaitStatus("lagMs", "90000");
        TestCluster.await(
                "the metrics",
                () ->
                        MetricsPage.of(second.report(), true)
                                .matches("(?s).*lag_records\\S+ 297\n.*lag_seconds\\S+ 90.0\n.*"));
        end.set(-1);
        awaitStatus("lagError", ".*no answer.*");
        TestCluster.await(
                "no series", () -> !MetricsPage.of(second.report(), true).contains("lag_records{"));
    }
}
