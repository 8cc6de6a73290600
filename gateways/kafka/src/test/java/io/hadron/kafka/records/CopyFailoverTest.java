package io.hadron.kafka.records;

import static io.hadron.kafka.fixture.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.HadronException;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.copy.CopiedPart;
import io.hadron.client.internal.copy.Copies;
import io.hadron.client.internal.copy.CopyListener;
import io.hadron.client.internal.copy.CopyRequest;
import io.hadron.client.internal.copy.Importer;
import io.hadron.kafka.fixture.TestCluster;
import io.hadron.proto.batch.Continuity;
import io.hadron.proto.batch.CopiedBatches;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One importer and one reader go on while each node restarts. */
@Tag("slow")
@Tag("campaign")
class CopyFailoverTest {
    private static final int PER_ROUND = 300;

    @Test
    void everyOffsetArrivesOnceAndInOrder() {
        try (TestCluster cluster = TestCluster.start(3)) {
            cluster.apply(
                    "{kind: Stream, metadata: {name: copy}, spec: {replicas: 3, mirror: {restore: test}}}");
            Copies copies = ClientTools.of(cluster.hadron().admin()).copies();
            long id = copies.stream("copy").join().id();
            Importer importer = copies.importer("copy", id, 0);
            Follower follower = new Follower();
            List<CompletableFuture<Long>> sent = new ArrayList<>();
            try (var _ =
                    copies.read(
                            "copy",
                            CopyRequest.following(id, 0, Continuity.NONE),
                            1 << 12,
                            follower)) {
                for (int round = 1; round <= 4; round++) {
                    for (int i = 0; i < PER_ROUND; i++) {
                        sent.add(
                                importer.append(
                                        List.of(
                                                CopiedBatches.gap(
                                                        sent.size(), sent.size() + 1L, 0))));
                    }
                    if (round <= 3) {
                        cluster.restart(round);
                    }
                }

                sent.forEach(each -> assertThat(each).succeedsWithin(PATIENCE));
                assertThat(follower.offsets).succeedsWithin(PATIENCE).isEqualTo(4L * PER_ROUND);
                assertThat(follower.openings).hasValueGreaterThan(1);
            }
        }
    }

    private static final class Follower implements CopyListener {
        final CompletableFuture<Long> offsets = new CompletableFuture<>();
        final AtomicInteger openings = new AtomicInteger();
        private long count;

        @Override
        public void opened(String unproven) {
            openings.incrementAndGet();
        }

        @Override
        public void pushed(CopiedPart part) {
            count += part.next() - part.offset();
            part.done().run();
            if (part.next() == 4 * PER_ROUND) {
                offsets.complete(count);
            }
        }

        @Override
        public void interrupted(HadronException why) {}

        @Override
        public void failed(HadronException why) {
            offsets.completeExceptionally(why);
        }
    }
}
