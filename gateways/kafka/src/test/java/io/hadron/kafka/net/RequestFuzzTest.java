package io.hadron.kafka.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.kafka.fixture.LogLines;
import io.hadron.kafka.fixture.RawClient;
import io.hadron.kafka.fixture.TestCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Sends random forms of every offered request. Each must get a readable answer or end its
 * connection, and none may meet a defect. {@code -Dhadron.fuzz.rounds} and {@code .seed} go
 * further.
 */
@Tag("slow")
class RequestFuzzTest {
    private static final long SEED = Long.getLong("hadron.fuzz.seed", 1);
    private static final int ROUNDS = Integer.getInteger("hadron.fuzz.rounds", 12);

    /** These wait for other members, for as long as the request says. */
    private static final Set<ApiKeys> WAITING = Set.of(ApiKeys.JOIN_GROUP, ApiKeys.SYNC_GROUP);

    @AutoClose private final TestCluster node = TestCluster.start(1, "network.frameTimeout=1h");
    private final Random random = new Random(SEED);
    private final List<String> problems = new ArrayList<>();
    private int answers;

    @Test
    void noRequestMeetsADefect() throws Exception {
        try (var log = new LogLines("io.hadron");
                RawClient client = node.raw(1)) {
            ApiVersionsResponseData offered = client.call(VersionsTest.request(), 4);
            for (byte type = 0; type < 2; type++) {
                var find = new FindCoordinatorRequestData().setKey("a").setKeyType(type);
                TestCluster.until(
                        () -> client.<FindCoordinatorResponseData>call(find, 3).errorCode() == 0);
            }
            for (int round = 0; round < ROUNDS; round++) {
                String topic = node.newTopic(2);
                MetadataResponseData known =
                        client.call(
                                new MetadataRequestData()
                                        .setTopics(
                                                List.of(new MetadataRequestTopic().setName(topic))),
                                12);
                var requests =
                        new RandomRequests(random, topic, known.topics().find(topic).topicId());
                List<ApiVersion> keys = new ArrayList<>(offered.apiKeys());
                Collections.shuffle(keys, random);
                for (ApiVersion each : keys) {
                    ApiKeys key = ApiKeys.forId(each.apiKey());
                    int oldest = Math.max(each.minVersion(), key.oldestVersion());
                    short version = (short) random.nextInt(oldest, each.maxVersion() + 1);
                    play(
                            new RequestHeader(key, version, "", round),
                            requests.frame(key, version, round));
                }
            }
            log.lines().stream().filter(line -> line.startsWith("ERROR")).forEach(problems::add);
        }
        problems.forEach(System.err::println);
        assertThat(problems).as("seed %d", SEED).isEmpty();
        assertThat(answers).isGreaterThan(ROUNDS * 20);
    }

    private void play(RequestHeader header, byte[] frame) throws IOException {
        try (RawClient client = node.raw(1)) {
            if (WAITING.contains(header.apiKey())) {
                client.socket().setSoTimeout(200);
            }
            client.write(frame);
            client.socket().shutdownOutput(); // ends long polls
            AbstractResponse answer = AbstractResponse.parseResponse(client.readFrame(), header);
            answers++;
            if (RequestMeters.errorsIn(answer).contains(Errors.UNKNOWN_SERVER_ERROR)) {
                report(header, frame, answer);
            }
        } catch (UncheckedIOException e) {
            if (e.getCause() instanceof SocketTimeoutException
                    && !WAITING.contains(header.apiKey())) {
                report(header, frame, "no answer");
            }
        }
    }

    private void report(RequestHeader header, byte[] frame, Object result) {
        ByteBuffer bytes = ByteBuffer.wrap(frame).position(4);
        RequestHeader.parse(bytes);
        var parsed =
                AbstractRequest.parseRequest(
                        header.apiKey(), header.apiVersion(), new ByteBufferAccessor(bytes));
        problems.add(
                (header + " " + parsed.request.data() + ": " + result)
                        .replaceAll("x{300,}", "x..."));
    }
}
