package io.hadron.simulation.broker;

import io.hadron.control.copy.CopyPushChannel;
import io.hadron.control.copy.CopyWindow;
import io.hadron.control.session.Payload;
import io.hadron.control.stream.StreamController;
import io.hadron.proto.batch.CopiedBatches;
import io.hadron.proto.wire.CopyOpenRequest;
import io.hadron.proto.wire.CopyOpened;
import io.hadron.proto.wire.CopyPush;
import io.hadron.proto.wire.Failure;
import io.hadron.simulation.world.CrashPoint;
import io.hadron.simulation.world.Dice;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A connection that reads one partition for a link or a backup. */
public final class CopyLink {
    /** The reading side. A connection that breaks reports nothing: see {@link #isUsable}. */
    public interface Listener {
        void opened(String unproven);

        /** Gets converted batches. Their bytes count against the window until {@link #grant}. */
        void pushed(CopyPush header, ByteBuffer batches);

        void failed(Failure failure);
    }

    private final Broker broker;
    private final ChannelLink link;
    private final long number;

    /** Belongs to the broker's side. */
    private @Nullable CopyPushChannel channel;

    public CopyLink(Broker broker, CopyOpenRequest.Builder request, Dice dice, Listener listener) {
        this.broker = broker;
        this.link = new ChannelLink(broker, request.getGroup(), dice, (_, _) -> {});
        this.number =
                link.expect((header, batches) -> {
                    if (header instanceof CopyPush push) {
                        listener.pushed(push, convert(push, batches));
                    } else if (header instanceof CopyOpened opened) {
                        listener.opened(opened.getUnproven());
                    } else {
                        listener.failed((Failure) header);
                    }
                });
        request.setTakesDense(true).setWindowBytes(dice.pick(List.of(500, 2_000, 8_000)));
        link.call(() -> open(request.build()));
    }

    /** Copies batches into one new buffer. */
    public static ByteBuffer join(List<ByteBuffer> batches) {
        ByteBuffer all =
                ByteBuffer.allocate(batches.stream().mapToInt(ByteBuffer::remaining).sum());
        batches.forEach(batch -> all.put(batch.duplicate()));
        return all.flip();
    }

    private static ByteBuffer convert(CopyPush push, List<ByteBuffer> batches) {
        ByteBuffer all = join(batches);
        if (CopiedBatches.convert(all, push.getOffset()) != push.getNext()) {
            throw new IllegalStateException(
                    "the batches of a push do not end at " + push.getNext());
        }
        return all;
    }

    public boolean isUsable() {
        return link.isUsable();
    }

    public void cut() {
        link.cut();
    }

    public void grant(int bytes) {
        link.call(() -> Objects.requireNonNull(channel).grant(bytes));
    }

    private void open(CopyOpenRequest request) {
        StreamController partition = broker.partitions().partition(request.getGroup());
        if (partition == null) {
            link.refuse();
            return;
        }
        CopyPushChannel opened =
                new CopyPushChannel(
                        partition, request, new Pushes(), new CopyWindow(), this::isNewest);
        channel = opened;
        link.claim(opened::close);
        opened.start();
    }

    private void isNewest(long group, long term, Consumer<Boolean> then) {
        broker.port()
                .submit(
                        broker.node(),
                        () -> broker.controller().group(group).term() == term,
                        newest -> broker.life().run(() -> then.accept(newest)));
    }

    private final class Pushes extends SimFeed<CopyOpened, CopyPush> {
        @Override
        public void opened(CopyOpened answer) {
            link.tell(number, answer, List.of());
        }

        @Override
        public void push(CopyPush header, List<Payload> batches) {
            broker.life().pass(CrashPoint.BEFORE_DELIVERY);
            link.tell(number, header, batches);
        }

        @Override
        public void end(Failure failure) {
            link.tell(number, failure, List.of());
        }
    }
}
