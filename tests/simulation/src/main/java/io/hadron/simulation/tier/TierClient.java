package io.hadron.simulation.tier;

import io.hadron.control.session.Feed;
import io.hadron.control.session.Payload;
import io.hadron.control.stream.StreamController;
import io.hadron.proto.wire.Failure;
import io.hadron.simulation.broker.Broker;
import io.hadron.simulation.broker.SimBuffers;
import io.hadron.simulation.broker.SimFeed;
import io.hadron.simulation.broker.SimRecords;
import io.hadron.simulation.cluster.RunScene;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A client with one channel to the tiered partition. It is judged at the moment when the broker
 * answers, so it has no network. After the faults it never gives up on a silent channel, which
 * would hide a reader that is stuck.
 */
abstract class TierClient {
    final RunScene scene;
    final TierChecker checker;
    final SimRecords codec = new SimRecords();
    private @Nullable Session session;

    TierClient(RunScene scene, TierChecker checker) {
        this.scene = scene;
        this.checker = checker;
    }

    /** Sends the first request, in a turn of the leader's shard. */
    abstract void open(Session opened, StreamController partition);

    /** Connects if necessary. */
    final void work() {
        if (session != null
                && (session.over
                        || session.broker.life().isOver()
                        || (scene.isFaulty() && scene.dice.chance(0.05)))) {
            leave();
        }
        Broker broker = session == null ? scene.presumedLeader(checker.partition) : null;
        if (broker != null) {
            Session opened = new Session(broker);
            session = opened;
            opened.later(() -> {
                StreamController partition = broker.partitions().partition(checker.partition);
                if (partition != null && partition.isServing()) {
                    open(opened, partition);
                } else {
                    opened.over = true;
                }
            });
        }
    }

    final void leave() {
        if (session != null) {
            session.over = true;
            session.broker.inTurn(session.close);
            session = null;
        }
    }

    final class Session {
        final Broker broker;
        Runnable close = () -> {};
        boolean over;

        Session(Broker broker) {
            this.broker = broker;
        }

        /** Runs a request in the shard after a short time, unless the session has ended. */
        void later(Runnable request) {
            broker.life()
                    .after(
                            scene.dice.between(0, scene.isFaulty() ? 30 : 2),
                            () ->
                                    broker.inTurn(() -> {
                                        if (!over) {
                                            request.run();
                                        }
                                    }));
        }

        <A, P> Feed<A, P> feed(BiConsumer<P, List<ByteBuffer>> pushed, Consumer<Failure> failed) {
            return new SimFeed<>() {
                @Override
                public void opened(A answer) {}

                @Override
                public void push(P header, List<Payload> payloads) {
                    List<ByteBuffer> batches = SimBuffers.copies(payloads);
                    if (!over) {
                        pushed.accept(header, batches);
                    }
                }

                @Override
                public void end(Failure failure) {
                    if (!over) {
                        over = true;
                        failed.accept(failure);
                    }
                }
            };
        }
    }
}
