package io.hadron.control.pipeline;

import io.hadron.core.pipeline.model.InputEvent;
import io.hadron.core.pipeline.model.StrayEventReport;
import io.hadron.core.pipeline.view.PipelineView;
import io.hadron.proto.wire.peer.EventMessage;
import io.hadron.proto.wire.peer.KeyProbe;
import java.util.BitSet;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Finds triggers that evade {@code unique}, and records without a type whose key waits. It serves
 * findings only, so nothing is repeated after a loss. Shard thread only.
 *
 * <p>A key's home is the partition that Hadron's publishers choose, and an instance elsewhere is a
 * guest. Keys go to their home and to the partitions with guests, so inputs without guests cost no
 * messages.
 */
final class KeyProbes {
    private static final int PER_MESSAGE = 256;

    private final Siblings siblings;
    private final SortedMap<Integer, EventMessage.Builder> unsent = new TreeMap<>();

    /** The other partitions that may have guests. */
    private final BitSet hosts = new BitSet();

    /** The number of the last message from each partition. */
    private final Map<Integer, Long> heard = new TreeMap<>();

    private long number;
    private int partitions;
    private boolean hasGuests;

    KeyProbes(Siblings siblings) {
        this.siblings = siblings;
        this.number = siblings.writer.log.term() << 40;
    }

    private void follow(PipelineView view) {
        if (partitions != siblings.count()) {
            partitions = siblings.count();
            hosts.set(0, partitions);
            hosts.clear(siblings.own);
            hasGuests = partitions > 1 && view.strays().hasGuests(siblings.own, partitions);
        }
    }

    /** A trigger has started an instance in a pipeline with {@code unique}. */
    void started(InputEvent event, Supplier<StrayEventReport> stray, PipelineView view) {
        follow(view);
        int home = InputEvent.partition(event.keyHash(), partitions);
        if (home != siblings.own) {
            hasGuests = true;
            add(home, event.keyHash(), event.keyCheck(), event.id(), stray.get());
        } else if (!hosts.isEmpty()) {
            StrayEventReport described = stray.get();
            hosts.stream()
                    .forEach(host ->
                            add(host, event.keyHash(), event.keyCheck(), event.id(), described));
        }
    }

    /** The head has passed a record with a key and no type. */
    void untyped(long offset, long keyHash, StrayEventReport stray, PipelineView view) {
        follow(view);
        int home = InputEvent.partition(keyHash, partitions);
        if (view.strays().lacksEvent(keyHash, offset)) {
            siblings.note(stray);
        } else if (home != siblings.own) {
            add(home, keyHash, 0, 0, stray);
        }
    }

    private void add(int partition, long keyHash, long keyCheck, long id, StrayEventReport stray) {
        EventMessage.Builder message =
                unsent.computeIfAbsent(partition, _ -> EventMessage.newBuilder());
        message.addProbes(
                KeyProbe.newBuilder()
                        .setKeyHash(keyHash)
                        .setKeyCheck(keyCheck)
                        .setId(id)
                        .setTrigger(stray.kind() == StrayEventReport.Kind.TWIN)
                        .setKey(stray.key())
                        .setType(stray.type())
                        .setProducer(stray.producer()));
        if (message.getProbesCount() == PER_MESSAGE) {
            send();
        }
    }

    void send() {
        unsent.forEach((partition, message) ->
                siblings.send(partition, message.setGuests(hasGuests).setNumber(++number)));
        unsent.clear();
    }

    void received(EventMessage message, PipelineView view) {
        if (message.getNumber() <= heard.getOrDefault(message.getPartition(), 0L)) {
            return;
        }
        heard.put(message.getPartition(), message.getNumber());
        follow(view);
        hosts.set(message.getPartition(), message.getGuests());
        for (KeyProbe probe : message.getProbesList()) {
            if (probe.getTrigger()
                    ? view.strays().isOpen(probe.getKeyHash(), probe.getKeyCheck())
                            || view.triggerIds().has(probe.getId(), probe.getKeyCheck())
                    : view.strays().lacksEvent(probe.getKeyHash(), Long.MAX_VALUE)) {
                siblings.note(
                        new StrayEventReport(
                                probe.getTrigger()
                                        ? StrayEventReport.Kind.TWIN
                                        : StrayEventReport.Kind.UNTYPED,
                                1,
                                probe.getKey(),
                                probe.getType(),
                                probe.getProducer(),
                                siblings.wallMs()));
            }
        }
        if (message.getProbesCount() > 0 && !hasGuests) {
            unsent.putIfAbsent(message.getPartition(), EventMessage.newBuilder());
        }
    }
}
