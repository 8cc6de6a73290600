package io.hadron.links;

import io.hadron.core.mirror.CopyInput;
import io.hadron.links.kafka.BrokerFetcher;
import io.hadron.links.kafka.EpochOrigins;
import io.hadron.links.kafka.KafkaCursor;
import io.hadron.links.kafka.KafkaLayout.Partition;
import io.hadron.links.kafka.KafkaProblem;
import io.hadron.links.kafka.TopicRules;
import io.hadron.proto.batch.Continuity;
import java.util.Objects;

/** Turns the steps of a cursor into inputs of the machine. Runs on the fetcher's thread. */
final class KafkaFeed implements SourceLook.Feed, KafkaCursor.Listener {
    private final KafkaLinkSource source;
    private final PartitionCopy copy;
    private final Mirror mirror;
    private final Partition partition;
    private final long attempt;
    private Runnable closing = () -> {};
    private volatile long term = -1;

    KafkaFeed(KafkaLinkSource source, PartitionCopy copy, Partition partition) {
        this.source = source;
        this.copy = copy;
        this.mirror = copy.mirror();
        this.partition = partition;
        this.attempt = copy.machine.attempt();
    }

    KafkaFeed open(Continuity proof, int windowBytes) {
        var origins = EpochOrigins.of(Objects.requireNonNull(mirror.pin()), copy.partition);
        var cursor = new KafkaCursor(partition, origins, proof, this);
        BrokerFetcher fetcher = source.fetcher(Objects.requireNonNull(partition.leader()));
        closing = () -> fetcher.remove(cursor);
        fetcher.add(cursor, windowBytes);
        return this;
    }

    @Override
    public void opened(String unproven) {
        term = KafkaLook.termOf(partition);
        copy.tell(new CopyInput.Opened(attempt, unproven), null);
    }

    @Override
    public void read(KafkaCursor.Step step, Runnable done) {
        if (step.offset() <= step.logStart()) {
            copy.lackedNoTombstone(LinkThread.nowMs());
        }
        copy.tell(
                new CopyInput.Pushed(
                        attempt,
                        step.offset(),
                        step.next(),
                        step.logEnd(),
                        step.logStart(),
                        true,
                        ""),
                new SourceBatches(
                        step.batches(), step.lineage(), step.logStart(), step.logStart(), done));
    }

    @Override
    public void failed(KafkaProblem problem) {
        term = -1;
        copy.tell(
                new CopyInput.SourceFailed(
                        attempt, problem.state(), SourceErrors.cut(problem.text())),
                null);
    }

    @Override
    public long behindMs() {
        // Compaction may have been turned off in Kafka while the mirror was behind.
        return rules().compacted() || mirror.stream().spec().isEverCompacted()
                ? copy.exposedMs()
                : 0;
    }

    @Override
    public TopicRules rules() {
        return source.rules(mirror);
    }

    @Override
    public long term() {
        return term;
    }

    @Override
    public void close() {
        closing.run();
    }
}
