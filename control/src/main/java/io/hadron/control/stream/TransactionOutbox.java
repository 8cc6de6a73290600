package io.hadron.control.stream;

import io.hadron.control.shard.Shard;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.planner.TransactionStream;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupKind;
import io.hadron.core.model.SchemaObject;
import io.hadron.proto.TransactionIds;
import io.hadron.proto.wire.peer.TransactionMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Collects the transaction messages of one control group, and sends one for each receiver at the
 * end of the turn.
 */
public final class TransactionOutbox {
    /** Keeps a message well below the limit of the peer protocol. */
    private static final int MESSAGE_BYTES = 256 << 10;

    /** The size that an item has at most, without its lists and texts. */
    private static final int ITEM_BYTES = 48;

    private final long group;
    private final Shard shard;
    private final TransactionPost post;
    private final Map<Long, TransactionMessage.Builder> filling = new TreeMap<>();
    private final List<TransactionMessage> ready = new ArrayList<>();
    private int bytes;

    public TransactionOutbox(long group, Shard shard, TransactionPost post) {
        this.group = group;
        this.shard = shard;
        this.post = post;
    }

    /**
     * Returns the message to which the caller adds one item, whose lists and texts have this size.
     */
    public TransactionMessage.Builder to(long receiver, int extraBytes) {
        if (filling.isEmpty()) {
            shard.atTurnEnd(this::send);
        } else if (bytes > MESSAGE_BYTES) {
            seal();
        }
        bytes += ITEM_BYTES + extraBytes;
        return filling.computeIfAbsent(
                receiver, _ -> TransactionMessage.newBuilder().setFrom(group).setTo(receiver));
    }

    /**
     * Adds an item for the controller of a transaction. Does nothing if this node does not know the
     * controller yet.
     */
    public void toController(long transaction, Consumer<TransactionMessage.Builder> item) {
        toController(transaction, 0, item);
    }

    void toController(long transaction, int extraBytes, Consumer<TransactionMessage.Builder> item) {
        MetadataView view = post.metadata();
        SchemaObject.StreamInfo stream = view.stream(TransactionStream.NAME);
        ControlGroup controller =
                stream == null
                        ? null
                        : view.controlGroup(
                                ControlGroupKind.SPC,
                                stream.id(),
                                TransactionIds.controller(transaction));
        if (controller != null) {
            item.accept(to(controller.id().value(), extraBytes));
        }
    }

    private void seal() {
        filling.values().forEach(message -> ready.add(message.build()));
        filling.clear();
        bytes = 0;
    }

    private void send() {
        seal();
        // A receiver on this shard may cause new items at once.
        List<TransactionMessage> leaving = List.copyOf(ready);
        ready.clear();
        leaving.forEach(post::send);
    }
}
