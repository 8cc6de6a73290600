package io.hadron.worker.listen;

import static io.hadron.worker.TestCluster.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.operations.work.Report;
import io.hadron.worker.OneConnector;
import io.hadron.worker.Tenant;
import io.hadron.worker.TestCluster;
import io.hadron.worker.Worker;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ListenersTest {
    private final AtomicBoolean low = new AtomicBoolean();

    private static final TestCluster CLUSTER = TestCluster.start();
    private final Tenant tenant = CLUSTER.namespace();
    private final OneConnector connector = new OneConnector(tenant);

    @AfterEach
    void stopWorkers() {
        tenant.close();
    }

    @AfterAll
    static void stopNode() {
        CLUSTER.close();
    }

    private Worker start(String type, String config) {
        connector.apply("source: " + type + ", output: out, config: {" + config + "}");
        return tenant.worker(tenant.options("w").memoryUse(() -> low.get() ? 0.9 : 0));
    }

    private InetSocketAddress address(Worker worker) {
        String note =
                connector
                        .awaitWork(
                                worker, work -> work.note().startsWith("Listening on 127.0.0.1:"))
                        .note();
        return new InetSocketAddress(
                InetAddress.getLoopbackAddress(),
                Integer.parseInt(note.replaceFirst(".*?:(\\d+).*", "$1")));
    }

    private SocketChannel send(Worker worker, String text) throws IOException {
        SocketChannel channel = SocketChannel.open(address(worker));
        channel.write(UTF_8.encode(text));
        return channel;
    }

    private void lowerMemory(Worker worker) {
        low.set(true);
        await("low memory", () -> worker.report().state() == Report.State.LOW_MEMORY);
    }

    @Test
    void tcpPublishesLinesInOrderAndCountsOneThatIsTooLong() throws Exception {
        connector.apply("Stream", "out", "maxRecordSize: 1KiB");
        Worker worker = start("tcp", "port: 0");
        send(worker, "\uFEFFone\r\n\n" + "x".repeat(50_000) + "\n" + "y".repeat(1_024) + "\nlast")
                .close();
        Report.Work work = connector.awaitWork(worker, each -> each.records() == 3);
        assertThat(tenant.values("out")).containsExactly("one", "", "last");
        assertThat(work.counters()).containsEntry("dropped", 2L);
        assertThat(work.note()).contains("maxRecordSize");
    }

    @Test
    void sendersBeyondMaxConnectionsWait() throws Exception {
        Worker worker = start("tcp", "port: 0, maxConnections: 1");
        try (SocketChannel first = send(worker, "a\n")) {
            send(worker, "c\n").close();
            connector.awaitWork(
                    worker, work -> work.records() == 1 && work.note().contains("maxConnections"));
            first.write(UTF_8.encode("b\n"));
        }
        connector.awaitWork(worker, work -> work.records() == 3);
        assertThat(tenant.values("out")).containsExactly("a", "b", "c");
    }

    @Test
    void aPortInUseIsAwaitedAndAPauseClosesThePort() throws Exception {
        Worker worker;
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            worker = start("tcp", "port: " + taken.getLocalPort());
            connector.awaitError(
                    worker,
                    Report.Health.RETRYING,
                    "Cannot listen on 127.0.0.1:" + taken.getLocalPort());
        }
        try (SocketChannel open = send(worker, "a\nhalf")) {
            connector.awaitWork(worker, work -> work.records() == 1);
            connector.pause();
            assertThat(connector.awaitWork(worker, work -> work.note().isEmpty()).counters())
                    .containsEntry("dropped", 1L);
            assertThat(open.read(ByteBuffer.allocate(1))).isNegative();
        }
        connector.resume();
        send(worker, "b\n").close();
        connector.awaitWork(worker, work -> work.records() == 2);
        assertThat(tenant.values("out")).containsExactly("a", "b");
    }

    @Test
    void tcpSlowsTheSenderDownAndLosesNothing() throws Exception {
        Worker worker = start("tcp", "port: 0");
        lowerMemory(worker);
        ByteBuffer lines = UTF_8.encode(("x".repeat(20_000) + "\n").repeat(500));
        try (SocketChannel channel = send(worker, "")) {
            channel.socket().setSendBufferSize(64 << 10);
            channel.configureBlocking(false);
            await("a full socket", () -> channel.write(lines) == 0);
            assertThat(lines.hasRemaining()).isTrue();
            low.set(false);
            channel.configureBlocking(true);
            channel.write(lines);
        }
        connector.awaitWork(worker, work -> work.records() == 500);
    }

    @Test
    void udpPublishesDatagramsAndCountsThoseThatFindNoRoom() throws Exception {
        Worker worker = start("udp", "port: 0");
        try (DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            socket.connect(address(worker));
            socket.send(new DatagramPacket("a\nb".getBytes(UTF_8), 3));
            connector.awaitWork(worker, work -> work.records() == 1);
            assertThat(tenant.values("out")).containsExactly("a\nb");
            lowerMemory(worker);
            await(
                    "a drop",
                    () -> {
                        for (int i = 0; i < 50; i++) {
                            socket.send(new DatagramPacket(new byte[60_000], 60_000));
                        }
                        return worker.report().work().getFirst().counters().containsKey("dropped");
                    });
        }
        low.set(false);
        connector.awaitWork(worker, work -> work.records() > 100);
    }

    @Test
    void unfinishedLinesShareABoundedRoomThatShortLinesDoNotNeed() {
        Semaphore room = new Semaphore(40_000);
        List<Integer> lengths = new ArrayList<>();
        List<String> drops = new ArrayList<>();
        byte[] bytes = ("x".repeat(20_000) + "\nshort\n").getBytes(UTF_8);
        try (Lines hoarder =
                        new Lines(
                                Framing.AUTO, room, line -> lengths.add(line.length), drops::add);
                Lines other =
                        new Lines(
                                Framing.AUTO, room, line -> lengths.add(line.length), drops::add)) {
            hoarder.add(bytes, 20_000, 1 << 20);
            other.add(bytes, bytes.length, 1 << 20);
        }
        assertThat(lengths).containsExactly(5);
        assertThat(drops).hasSize(2);
        assertThat(room.availablePermits()).isEqualTo(40_000);
    }
}
