package io.hadron.links.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.links.kafka.KafkaLayout.Partition;
import io.hadron.proto.batch.BatchCodec;
import io.hadron.proto.batch.BatchLimits;
import io.hadron.proto.batch.BatchOrigin;
import io.hadron.proto.batch.BatchOutcome;
import io.hadron.proto.batch.BatchValidator;
import io.hadron.proto.batch.BatchView;
import io.hadron.proto.batch.Continuity;
import io.hadron.proto.batch.CopiedBatches;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** A mirror in memory, which checks its batches as a node does. */
final class CursorCopy implements KafkaCursor.Listener {
    final List<String> records = new ArrayList<>();
    TopicRules rules = new TopicRules(false, 1_000, true, 0);
    Continuity proof = Continuity.NONE;
    long behindMs;
    @Nullable String unproven;

    KafkaCursor attempt(int partition) {
        unproven = null;
        return new KafkaCursor(
                new Partition("t", new Uuid(1, 1), partition, null, 9),
                new EpochOrigins(100),
                proof,
                this);
    }

    void store(KafkaCursor.@Nullable Step step) {
        if (step == null || !step.batches().hasRemaining()) {
            return;
        }
        try (BatchCodec codec = new BatchCodec()) {
            assertThat(
                            new BatchValidator(codec, BatchLimits.defaults(), BatchOrigin.LOG)
                                    .validateAll(step.batches(), 0))
                    .isInstanceOf(BatchOutcome.Valid.class);
        }
        CopiedBatches.check(step.batches());
        assertThat(BatchView.of(step.batches(), 0).baseOffset()).isEqualTo(proof.end());
        proof = proof.after(step.batches(), step.lineage());
        assertThat(proof.end()).isEqualTo(step.next());
        for (var batch : MemoryRecords.readableRecords(step.batches()).batches()) {
            if (!batch.isControlBatch()) {
                batch.forEach(each ->
                        records.add(
                                each.offset()
                                        + "@"
                                        + each.timestamp()
                                        + "="
                                        + Utils.utf8(each.value())));
            }
        }
    }

    @Override
    public void opened(String why) {
        unproven = why;
    }

    @Override
    public void read(KafkaCursor.Step step, Runnable done) {
        store(step);
    }

    @Override
    public void failed(KafkaProblem problem) {
        throw problem;
    }

    @Override
    public long behindMs() {
        return behindMs;
    }

    @Override
    public TopicRules rules() {
        return rules;
    }
}
