package io.hadron.worker.listen;

import io.hadron.plugin.Context;
import io.hadron.plugin.Emitter;
import io.hadron.plugin.Listener;
import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Makes a record of each datagram. It keeps receiving while the cluster is behind, because the
 * kernel would drop datagrams without a count.
 */
final class UdpListener implements Listener {
    private static final int LARGEST_DATAGRAM = 65_535;
    private static final int QUEUE_BYTES = 8 << 20;

    /** The memory of a waiting datagram besides its content. */
    private static final int OVERHEAD_BYTES = 128;

    private final Context context;
    private final Semaphore room = new Semaphore(QUEUE_BYTES);
    private final AtomicInteger waiting = new AtomicInteger();

    UdpListener(Context context) {
        this.context = context;
    }

    @Override
    public void run(Emitter out) throws IOException, InterruptedException {
        ExecutorService queue =
                Executors.newSingleThreadExecutor(Thread.ofVirtual().name("worker-udp").factory());
        try (DatagramChannel channel = DatagramChannel.open()) {
            channel.setOption(StandardSocketOptions.SO_RCVBUF, QUEUE_BYTES / 2);
            Port port = new Port(context, channel);
            ByteBuffer buffer = ByteBuffer.allocate(LARGEST_DATAGRAM);
            while (true) {
                byte[] sender = Port.key(channel.receive(buffer.clear()));
                if (room.tryAcquire(buffer.position() + OVERHEAD_BYTES)) {
                    byte[] value = new byte[buffer.position()];
                    buffer.get(0, value);
                    waiting.incrementAndGet();
                    queue.execute(() -> pass(port, out, sender, value));
                } else {
                    port.dropped(
                            "Datagrams arrive faster than they are published. Send over tcp, which slows the sender down.");
                }
            }
        } finally {
            TcpListener.finish(queue);
            context.count(PublishingEmitter.DROPPED, waiting.getAndSet(0));
        }
    }

    private void pass(Port port, Emitter out, byte[] sender, byte[] value) {
        try {
            port.emit(out, sender, value);
            waiting.decrementAndGet();
        } finally {
            room.release(value.length + OVERHEAD_BYTES);
        }
    }
}
