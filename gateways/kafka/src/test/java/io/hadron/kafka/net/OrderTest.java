package io.hadron.kafka.net;

import static io.hadron.kafka.net.Requests.VERSION;
import static io.hadron.kafka.net.Requests.fetch;
import static io.hadron.kafka.net.Requests.produce;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.session.Payload;
import io.hadron.kafka.api.Exchange;
import io.hadron.kafka.api.PayloadRecords;
import io.hadron.kafka.fixture.RawClient;
import io.hadron.server.network.PayloadBuffers;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.FetchResponse;
import org.junit.jupiter.api.Test;

/** The order, the memory and the end of a connection's requests. */
class OrderTest {
    private static final Errors ANY = Errors.NOT_LEADER_OR_FOLLOWER;

    /** One write, so that the node has all requests when the first begins. */
    private static void sendTogether(RawClient client, ApiMessage... requests) {
        var all = new ByteArrayOutputStream();
        for (ApiMessage request : requests) {
            all.writeBytes(client.frame(request, VERSION));
        }
        client.write(all.toByteArray());
    }

    private static void answer(Exchange<?> fetch, ByteBuf... batches) {
        List<Payload> payloads = Stream.of(batches).map(PayloadBuffers::of).toList();
        var topic =
                new FetchableTopicResponse()
                        .setTopic("t")
                        .setPartitions(
                                List.of(
                                        new PartitionData()
                                                .setRecords(new PayloadRecords(payloads))));
        fetch.answer(
                FetchResponse.of(new FetchResponseData().setResponses(List.of(topic))), payloads);
    }

    @Test
    void publishesOverlapOthersRunAloneAndAnswersKeepTheirOrder() throws Exception {
        try (var port = new ScriptedPort("limits: {maxRequests: 2}")) {
            RawClient client = port.connect();
            sendTogether(
                    client,
                    produce("t", 1),
                    produce("t", 1),
                    produce("t", 1),
                    fetch("t"),
                    produce("t", 1));
            Exchange<?> slow = port.next();
            port.next().fail(ANY);
            assertThat(port.isQuietAfter(slow)).isTrue();
            assertThat(client.socket().getInputStream().available()).isZero();
            slow.fail(Errors.REQUEST_TIMED_OUT);
            assertThat(client.receive().errorCounts()).containsOnlyKeys(Errors.REQUEST_TIMED_OUT);
            assertThat(client.receive().errorCounts()).containsOnlyKeys(ANY);
            for (ApiKeys key : List.of(ApiKeys.PRODUCE, ApiKeys.FETCH, ApiKeys.PRODUCE)) {
                Exchange<?> alone = port.next();
                assertThat(port.isQuietAfter(alone)).isTrue();
                alone.fail(ANY);
                assertThat(client.receive().apiKey()).isEqualTo(key);
            }
        }
    }

    @Test
    void publishesWithoutAcksOutliveTheirClient() throws Exception {
        try (var port = new ScriptedPort("limits: {maxRequests: 1}")) {
            RawClient client = port.connect();
            for (int i = 0; i < 50; i++) {
                client.send(produce("t", 100).setAcks((short) 0), VERSION);
            }
            client.close();
            for (int i = 0; i < 50; i++) {
                port.next().answerNothing();
            }
        }
    }

    @Test
    void aRefusalWithoutAcksClosesAfterTheEarlierAnswers() throws Exception {
        try (var port = new ScriptedPort("")) {
            RawClient client = port.connect();
            sendTogether(
                    client, produce("t", 1), produce("t", 1).setAcks((short) 0), produce("t", 1));
            List.of(port.next(), port.next(), port.next())
                    .reversed()
                    .forEach(each -> each.fail(ANY));
            assertThat(client.receive().errorCounts()).containsOnlyKeys(ANY);
            assertThat(client.isClosedByNode()).isTrue();
        }
    }

    @Test
    void aFrameWaitsForMemoryThatAnAnsweredRequestStillHolds() throws Exception {
        try (var port =
                new ScriptedPort(
                        "limits: {maxBatch: 65KiB, maxFrame: 129KiB, inboundPerConnection: 129KiB, inbound: 129KiB}")) {
            RawClient client = port.connect();
            client.send(produce("t", 120_000), VERSION);
            Exchange<?> first = port.next();
            Runnable held = first.holdMemory();
            sendTogether(client, produce("t", 1), produce("t", 20_000));
            first.fail(ANY);
            port.next().fail(ANY);
            assertThat(port.isQuietAfter(first)).isTrue();
            held.run();
            port.next().fail(ANY);
        }
    }

    @Test
    void smallAndLargeBatchesArriveInOrderAndAreReleased() throws Exception {
        byte[] bytes = new byte[20_000];
        new Random(1).nextBytes(bytes);
        ByteBuf all = Unpooled.directBuffer().writeBytes(bytes);
        try (var port = new ScriptedPort("")) {
            RawClient client = port.connect();
            for (byte each : client.frame(fetch("t"), VERSION)) {
                client.write(new byte[] {each});
            }
            answer(
                    port.next(),
                    Stream.of(10, 5_000, 5_000, 90, 9_900)
                            .map(all::readRetainedSlice)
                            .toArray(ByteBuf[]::new));
            FetchResponse answer = client.receive();
            var records =
                    (MemoryRecords)
                            answer.data().responses().getFirst().partitions().getFirst().records();
            assertThat(records.buffer()).isEqualTo(ByteBuffer.wrap(bytes));
        }
        assertThat(all.release()).isTrue();
    }

    @Test
    void aClientThatDoesNotReadGetsOneAnswerAndThenLosesIt() throws Exception {
        ByteBuf batch = Unpooled.directBuffer(1 << 20).writerIndex(1 << 20);
        try (var port = new ScriptedPort("")) {
            RawClient client = port.connect();
            sendTogether(client, fetch("t"), fetch("t"));
            Exchange<?> first = port.next();
            answer(first, Stream.generate(batch::retain).limit(64).toArray(ByteBuf[]::new));
            assertThat(port.isQuietAfter(first)).isTrue();
            port.connections.close();
            answer(first, batch.retain());
        }
        assertThat(batch.release()).isTrue();
    }

    @Test
    void aLongPollEndsWithItsClient() throws Exception {
        try (var port = new ScriptedPort("")) {
            RawClient client = port.connect();
            client.send(fetch("t"), VERSION);
            Exchange<?> poll = port.next();
            assertThat(port.network.inboundBytes()).isZero();
            CountDownLatch told = new CountDownLatch(2);
            poll.client().onClose(told::countDown);
            poll.onHurry(() -> {
                told.countDown();
                poll.fail(ANY);
            });
            client.close();
            assertThat(told.await(90, TimeUnit.SECONDS)).isTrue();
        }
    }

    @Test
    void aStopAnswersOpenRequestsAndBeginsNoOthers() throws Exception {
        try (var port = new ScriptedPort("")) {
            RawClient client = port.connect();
            sendTogether(client, fetch("t"), produce("t", 1));
            Exchange<?> poll = port.next();
            poll.onHurry(() -> poll.fail(ANY));
            port.connections.close();
            assertThat(client.receive().errorCounts()).containsKey(ANY);
            assertThat(client.isClosedByNode()).isTrue();
            assertThat(port.isQuietAfter(poll)).isTrue();
            assertThat(port.connect().isClosedByNode()).isTrue();
        }
    }

    @Test
    void aDefectIsAnsweredAndLogged() throws Exception {
        try (var port = new ScriptedPort("")) {
            HeartbeatResponseData answer = port.connect().call(new HeartbeatRequestData(), 1);
            assertThat(answer.errorCode()).isEqualTo(Errors.UNKNOWN_SERVER_ERROR.code());
            port.awaitLine("planted");
        }
    }
}
