package io.hadron.client.internal.topic;

import io.hadron.client.HadronException;
import io.hadron.client.internal.cluster.Lane;
import io.hadron.client.internal.net.Connection;
import io.hadron.client.internal.net.Frame;
import io.hadron.client.internal.net.ReplyHandler;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.TopicPublishRequest;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** One topic message with a request of its own. It is never sent twice. */
record TopicSending(Lane lane, TopicLink link, String topic, ByteBuffer batch) {

    CompletableFuture<Void> start() {
        return CompletableFuture.supplyAsync(
                        () ->
                                lane.retrying(
                                                "publishing to " + topic,
                                                lane.options().requestTimeout(),
                                                link::get)
                                        .thenCompose(this::send),
                        lane.loop())
                .thenCompose(sent -> sent);
    }

    private CompletableFuture<Void> send(Connection connection) {
        CompletableFuture<Void> taken = new CompletableFuture<>();
        connection.request(
                Method.TOPIC_PUBLISH,
                TopicPublishRequest.newBuilder().addTopics(topic).build(),
                List.of(batch),
                lane.options().requestTimeout(),
                new ReplyHandler() {
                    @Override
                    public void replied(Frame frame) {
                        taken.complete(null);
                    }

                    @Override
                    public void failed(HadronException error) {
                        link.failed(connection, error);
                        taken.completeExceptionally(error);
                    }
                });
        return taken;
    }
}
