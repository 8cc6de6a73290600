package io.hadron.simulation.broker;

import io.hadron.control.fetch.SingleFetchCall;
import io.hadron.control.session.Payload;
import io.hadron.control.session.Reply;
import io.hadron.control.stream.ProduceCall;
import io.hadron.control.stream.StreamController;
import io.hadron.core.partition.AckLevel;
import io.hadron.core.partition.BatchInfo;
import io.hadron.proto.batch.ProducerStamp;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.FetchRequest;
import io.hadron.proto.wire.FetchResponse;
import io.hadron.simulation.world.Dice;
import java.util.List;
import java.util.function.Consumer;

/** A connection of a writer or a reader to a stream of {@link SimUpdate}s. */
public final class CompactedLink {
    private static final int TIMEOUT_MS = 500;

    private final Broker broker;
    private final long group;
    private final ChannelLink link;
    private final SimRecords records = new SimRecords();

    public CompactedLink(Broker broker, long group, Dice dice) {
        this.broker = broker;
        this.group = group;
        this.link = new ChannelLink(broker, group, dice, (_, _) -> {});
    }

    public boolean isUsable() {
        return link.isUsable();
    }

    public void cut() {
        link.cut();
    }

    private void atLeader(Consumer<StreamController> action) {
        link.call(() -> {
            StreamController partition = broker.partitions().partition(group);
            if (partition == null || !partition.isServing()) {
                link.refuse();
            } else {
                action.accept(partition);
            }
        });
    }

    public void produce(
            List<SimUpdate> updates, ProducerStamp producer, ChannelLink.Listener answer) {
        long number = link.expect(answer);
        atLeader(partition -> {
            long now = broker.life().clockMs();
            Payload payload =
                    broker.buffers()
                            .own(
                                    records.encode(
                                            updates.stream().map(SimUpdate::text).toList(),
                                            producer,
                                            now));
            BatchInfo info =
                    !producer.isPresent()
                            ? BatchInfo.plain(updates.size(), payload.size(), now)
                            : BatchInfo.idempotent(
                                    updates.size(),
                                    payload.size(),
                                    now,
                                    producer.producerId(),
                                    producer.epoch(),
                                    producer.baseSequence());
            partition.produce(
                    new ProduceCall(
                            info,
                            payload,
                            AckLevel.MAJORITY,
                            TIMEOUT_MS,
                            link.receipt(number),
                            payload::release));
        });
    }

    public void fetch(long from, int maxBytes, ChannelLink.Listener answer) {
        long number = link.expect(answer);
        FetchRequest request =
                FetchRequest.newBuilder()
                        .setGroup(group)
                        .setOffset(from)
                        .setMaxBytes(maxBytes)
                        .build();
        Reply<FetchResponse> reply =
                new Reply<>() {
                    @Override
                    public void answer(FetchResponse response, List<Payload> batches) {
                        link.tell(number, response, batches);
                    }

                    @Override
                    public void fail(Failure failure) {
                        link.refuse();
                    }
                };
        atLeader(partition -> new SingleFetchCall(partition, request, reply).start());
    }
}
