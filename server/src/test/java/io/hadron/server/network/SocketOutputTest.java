package io.hadron.server.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hadron.fixtures.time.Patience;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Real sockets with small buffers. A message is its number, its length, and the number repeated.
 */
class SocketOutputTest {
    private final PooledBuffers buffers = new PooledBuffers(1);
    private final EventLoopGroup loop = Transport.best().loops(1, "output");
    private final List<Line> lines = new ArrayList<>();
    private final AtomicInteger directWrites = new AtomicInteger();
    private final CompletableFuture<Void> goOn = new CompletableFuture<>();

    private final class Line extends ChannelInboundHandlerAdapter implements SocketOutput.Source {
        final Queue<ByteBuf> queue = new ConcurrentLinkedQueue<>();
        final Channel channel;
        final Socket other;
        final DataInputStream in;
        final SocketOutput output;
        volatile Runnable inDrain = () -> {};

        Line() throws Exception {
            try (var port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                channel =
                        new Bootstrap()
                                .group(loop)
                                .channel(Transport.best().channel())
                                .option(ChannelOption.ALLOCATOR, buffers.allocator())
                                .option(ChannelOption.SO_SNDBUF, 64 << 10)
                                .option(ChannelOption.TCP_NODELAY, true)
                                .handler(this)
                                .connect(port.getLocalSocketAddress())
                                .sync()
                                .channel();
                other = port.accept();
            }
            other.setSoTimeout(60_000);
            in = new DataInputStream(new BufferedInputStream(other.getInputStream()));
            output = new SocketOutput(channel, this);
            loop.submit(() -> output.allowDirectWrites(directWrites::incrementAndGet)).sync();
            lines.add(this);
        }

        void send(int number, int length) {
            ByteBuf message =
                    number % 3 == 0 ? Unpooled.buffer() : buffers.allocator().directBuffer();
            message.writeInt(number).writeInt(length);
            for (int i = 0; i < length; i++) {
                message.writeInt(number);
            }
            try (var _ = SendRound.open()) {
                queue.add(message);
                output.send();
            }
        }

        int receive() throws IOException {
            int number = in.readInt();
            for (int left = in.readInt(); left > 0; left--) {
                if (in.readInt() != number) {
                    throw new AssertionError("message " + number + " is mixed with another");
                }
            }
            return number;
        }

        /** Sends until the socket refuses a part of a direct write. The loop must stand still. */
        int fill() {
            int sent = 0;
            while (queue.isEmpty()) {
                send(sent++, 9_001);
            }
            return sent;
        }

        @Override
        public long queuedBytes() {
            return 0; // as if each message had come after the look at the queue
        }

        @Override
        public boolean drain() {
            inDrain.run();
            while (!queue.isEmpty() && output.takes(queue.element().readableBytes())) {
                output.write(queue.remove());
            }
            return !queue.isEmpty();
        }

        @Override
        public void close() {
            while (!queue.isEmpty()) {
                queue.remove().release();
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
            ctx.close();
        }
    }

    @BeforeEach
    void needEpoll() {
        assumeTrue(Transport.best() == Transport.EPOLL, "direct writes need epoll");
    }

    @AfterEach
    void noBufferIsLeft() throws Exception {
        goOn.complete(null);
        loop.shutdownGracefully(0, 60, TimeUnit.SECONDS).sync();
        for (Line line : lines) {
            line.other.close();
            line.close();
        }
        assertThat(buffers.usedBytes()).isZero();
    }

    private void stopLoop(Runnable afterwards) {
        var stands = new CompletableFuture<Void>();
        loop.execute(() -> {
            stands.complete(null);
            goOn.join();
            afterwards.run();
        });
        stands.join();
    }

    @Test
    void theMessagesOfARoundLeaveInOneWriteWithoutTheEventLoop() throws Exception {
        Line line = new Line();
        stopLoop(() -> {});
        try (var _ = SendRound.open()) {
            line.send(1, 10);
            line.queue.add(Unpooled.copyInt(2, 0));
            assertThat(directWrites).hasValue(0);
        }
        assertThat(List.of(line.receive(), line.receive())).containsExactly(1, 2);
        assertThat(directWrites).hasValue(1);
    }

    @Test
    void aFullSocketNeitherBlocksTheSenderNorChangesTheOrder() throws Exception {
        Line line = new Line();
        stopLoop(() -> {});
        int sent = line.fill();
        goOn.complete(null);
        for (int i = 0; i < 50; i++) {
            line.send(sent++, 9_001);
        }
        loop.submit(() -> {}).sync();
        assertThat(line.channel.isWritable()).as("back-pressure").isFalse();
        for (int i = 0; i < sent; i++) {
            assertThat(line.receive()).isEqualTo(i);
        }
    }

    @Test
    void aMessageDoesNotOvertakeBytesThatTheChannelHolds() throws Exception {
        Line line = new Line();
        loop.submit(() -> line.output.write(Unpooled.copyInt(1, 0))).sync(); // not flushed
        line.send(2, 0);
        assertThat(List.of(line.receive(), line.receive())).containsExactly(1, 2);
    }

    @Test
    void theRestOfAPartialWriteIsFreedByAClose() throws Exception {
        Line line = new Line();
        stopLoop(line.channel::close);
        assertThat(line.fill()).isPositive();
    }

    @Test
    void messagesOfManyThreadsStayWholeAndInOrder() throws Exception {
        Line line = new Line();
        long seed = System.nanoTime();
        int each = 1_000;
        int[] next = {0, each, 2 * each};
        List<Thread> senders = new ArrayList<>();
        for (int first : next) {
            Random random = new Random(seed + first);
            senders.add(
                    Thread.ofPlatform()
                            .start(() -> {
                                for (int i = 0; i < each; i++) {
                                    line.send(
                                            first + i,
                                            random.nextInt(i % 100 == 99 ? 40_000 : 300));
                                }
                            }));
        }
        for (int i = 0; i < next.length * each; i++) {
            int number = line.receive();
            assertThat(number).as("seed %s", seed).isEqualTo(next[number / each]++);
        }
        for (Thread sender : senders) {
            sender.join();
        }
    }

    @Test
    void largeMessagesAndManySocketsAreLeftToTheEventLoop() throws Exception {
        Line large = new Line();
        large.send(1, SocketOutput.DIRECT_BYTES);
        assertThat(large.receive()).isEqualTo(1);
        assertThat(directWrites).hasValue(0);

        while (lines.size() < 3 * SendRound.MOST_SOCKETS) {
            var _ = new Line();
        }
        try (var _ = SendRound.open()) {
            lines.forEach(line -> line.send(2, 1));
        }
        for (Line line : lines) {
            assertThat(line.receive()).isEqualTo(2);
        }
        assertThat(directWrites).hasValueLessThanOrEqualTo(SendRound.MOST_SOCKETS);
    }

    @Test
    void aLongRoundDoesNotKeepItsMessages() throws Exception {
        Line line = new Line();
        try (SendRound round = SendRound.open()) {
            line.send(1, 1);
            Patience.await().pollInSameThread().until(round::handOverIfLate);
            assertThat(line.receive()).isEqualTo(1);
        }
    }

    @Test
    void aFailureEndsTheConnectionAndNotTheSendingThread() throws Exception {
        Line line = new Line();
        line.inDrain =
                () -> {
                    throw new IllegalStateException("planted");
                };
        line.send(1, 1);
        assertThat(line.in.read()).isEqualTo(-1);
    }

    enum Cause {
        OWN_CLOSE,
        END_OF_STREAM,
        RESET,
        STOP
    }

    /** Also guards against a version of Netty that closes its sockets in another way. */
    @ParameterizedTest
    @EnumSource
    void theNumberOfASocketIsNotFreedDuringADirectWrite(Cause cause) throws Exception {
        Line line = new Line();
        Thread loopThread = loop.submit(Thread::currentThread).get();
        var writes = new CompletableFuture<Void>();
        line.inDrain =
                () -> {
                    writes.complete(null);
                    goOn.join();
                };
        Thread sender = Thread.ofPlatform().start(() -> line.send(1, 1));
        writes.join();

        line.other.setSoLinger(cause == Cause.RESET, 0);
        switch (cause) {
            case OWN_CLOSE -> line.channel.close();
            case END_OF_STREAM, RESET -> line.other.close();
            case STOP -> loop.shutdownGracefully(0, 60, TimeUnit.SECONDS);
        }
        Patience.await()
                .until(() ->
                        loopThread.getState() == Thread.State.WAITING || !line.channel.isOpen());
        assertThat(line.channel.isOpen()).isTrue();

        goOn.complete(null);
        sender.join();
        line.channel.closeFuture().sync();
        line.send(2, 1);
        assertThat(directWrites).hasValue(1);
    }
}
