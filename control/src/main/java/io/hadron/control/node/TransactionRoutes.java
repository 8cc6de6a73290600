package io.hadron.control.node;

import com.google.protobuf.ByteString;
import io.hadron.control.consumer.ConsumerController;
import io.hadron.control.courier.BatchCourier;
import io.hadron.control.courier.CourierPort;
import io.hadron.control.session.Failures;
import io.hadron.control.stream.ProduceCall;
import io.hadron.control.stream.StreamController;
import io.hadron.control.stream.TransactionPost;
import io.hadron.control.transaction.TransactionController;
import io.hadron.core.cluster.Dormancy;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.ControlGroupId;
import io.hadron.core.model.NodeId;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.peer.NodeMessage;
import io.hadron.proto.wire.peer.TransactionMessage;
import io.hadron.proto.wire.peer.TxLock;
import io.hadron.proto.wire.peer.TxLockAnswer;
import java.util.function.Supplier;

/**
 * Routes the messages of transactions by the metadata: to a control group on this node, or to the
 * node that leads it.
 */
public record TransactionRoutes(
        NodeId self,
        Supplier<MetadataView> views,
        Partitions partitions,
        BatchCourier courier,
        CourierPort port)
        implements TransactionPost {
    @Override
    public MetadataView metadata() {
        return views.get();
    }

    private NodeId leaderOf(long group) {
        MetadataView view = metadata();
        ControlGroup known = view.controlGroup(new ControlGroupId(group));
        return known == null ? self : Dormancy.contact(view, known);
    }

    @Override
    public void send(TransactionMessage message) {
        NodeId leader = leaderOf(message.getTo());
        if (leader.equals(self)) {
            received(message);
        } else if (port.isUp(leader)) {
            port.send(leader, NodeMessage.newBuilder().setTransaction(message).build());
        } else {
            refuseLocks(message, "there is no connection to node " + leader);
        }
    }

    /** Hands a message to its control group on this node. */
    public void received(TransactionMessage message) {
        long group = message.getTo();
        TransactionController controller = partitions.transactions(group);
        StreamController partition = partitions.partition(group);
        ConsumerController consumers = partitions.consumers(group);
        if (controller != null) {
            controller.partition().shard().runSoon(() -> controller.received(message));
        } else if (partition != null) {
            partition.shard().runSoon(() -> partition.received(message));
        } else if (consumers != null) {
            consumers.partition().shard().runSoon(() -> consumers.received(message));
        } else {
            refuseLocks(message, "the consumer groups are not open on node " + self);
        }
    }

    /** Locks are not sent again, so their transactions need not wait for a time limit. */
    private void refuseLocks(TransactionMessage message, String why) {
        if (message.getLocksCount() == 0) {
            return;
        }
        ByteString failure = Failures.of(ErrorCode.UNAVAILABLE, why).toByteString();
        TransactionMessage.Builder answer =
                TransactionMessage.newBuilder().setTo(message.getFrom()).setFrom(message.getTo());
        for (TxLock lock : message.getLocksList()) {
            answer.addLockAnswers(
                    TxLockAnswer.newBuilder()
                            .setId(lock.getId())
                            .setStatement(lock.getStatement())
                            .setFailure(failure));
        }
        send(answer.build());
    }

    @Override
    public void publish(long group, ProduceCall call) {
        NodeId leader = leaderOf(group);
        StreamController local = partitions.partition(group);
        if (!leader.equals(self)) {
            courier.sendIntent(leader, group, call);
        } else if (local != null) {
            local.shard().runSoon(() -> local.produce(call));
        } else {
            call.release().run();
            call.answer()
                    .failed(
                            Failures.of(
                                    ErrorCode.UNAVAILABLE,
                                    "a partition is not open on node " + self));
        }
    }
}
