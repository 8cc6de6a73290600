package io.hadron.control.compaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.log.ReadResult;
import io.hadron.control.session.Reply;
import io.hadron.control.shard.StoredBatch;
import io.hadron.control.stream.BatchRecords;
import io.hadron.control.stream.KafkaOffsets;
import io.hadron.control.stream.StreamController;
import io.hadron.core.model.LocalRetention;
import io.hadron.core.model.Retention;
import io.hadron.core.model.StreamSpec;
import io.hadron.core.model.StreamType;
import io.hadron.core.tier.TierStatus;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.BatchReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;

/** The fixture of tests with three replicas of a tiered partition. */
abstract class TieredTrio {
    static final LocalRetention A_SECOND = new LocalRetention(Duration.ofSeconds(1), null);
    static final StreamSpec TIERED = spec(Retention.UNLIMITED.withLocal(A_SECOND));

    final TrioTier tier = new TrioTier();
    Trio trio;
    TrioClient client;

    static StreamSpec spec(Retention retention) {
        return new StreamSpec(
                StreamType.STANDARD, 1, 3, retention, StreamSpec.DEFAULT_MAX_RECORD_SIZE);
    }

    void start(StreamSpec spec) {
        trio = new Trio(spec, tier);
        client = new TrioClient(trio);
    }

    void pass() {
        trio.pass(Duration.ofSeconds(15));
    }

    /** Publishes a batch, and gives it the time to leave the disks. */
    long move(String... records) {
        long offset = client.publish(records);
        pass();
        return offset;
    }

    /** Publishes 10,000 records without a key, in about 100 KiB. */
    void bulk() {
        client.publish(Collections.nCopies(10_000, "=x").toArray(String[]::new));
    }

    TierStatus status() {
        return trio.leader().tier().status();
    }

    ReadResult read(long offset) {
        List<ReadResult> results = new ArrayList<>();
        trio.leader().read(offset, 1 << 20, results::add);
        return await(results);
    }

    <T> T await(List<T> results) {
        trio.settle();
        for (int i = 0; i < 20 && results.isEmpty(); i++) {
            trio.pass(Duration.ofMillis(500));
        }
        assertThat(results).hasSize(1);
        return results.getFirst();
    }

    /** Returns the offset, or the code of the failure. */
    Object ask(Consumer<Reply<Long>> call) {
        List<Object> results = new ArrayList<>();
        call.accept(
                Reply.of(results::add, failure -> results.add(ErrorCode.of(failure.getCode()))));
        return await(results);
    }

    Object trim(long before) {
        return ask(reply -> trio.leader().trim(before, reply));
    }

    /** Returns the keys that a reader of the whole partition gets. */
    List<String> keys() {
        StreamController leader = trio.leader();
        List<String> keys = new ArrayList<>();
        for (long at = new KafkaOffsets(leader).start(); at < leader.log().committedEnd(); ) {
            for (StoredBatch batch : ((ReadResult.Batches) read(at)).batches()) {
                assertThat(batch.baseOffset()).isLessThanOrEqualTo(at);
                if (!batch.control() && !leader.intents().isDropped(at)) {
                    BatchReader records =
                            BatchRecords.open(BatchRecords.view(batch), at, Long.MAX_VALUE);
                    while (records.next()) {
                        byte[] key = records.record().copyKey();
                        if (key != null) {
                            keys.add(new String(key, StandardCharsets.UTF_8));
                        }
                    }
                }
                at = batch.lastOffset() + 1;
            }
        }
        return keys;
    }

    void assertLowMarks(long offset) {
        trio.up
                .values()
                .forEach(node -> assertThat(node.partition.log().lowMark()).isEqualTo(offset));
    }
}
