package io.hadron.client.internal.admin;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.hadron.client.internal.cluster.Calls;
import io.hadron.client.internal.cluster.Lane;
import io.hadron.client.internal.cluster.StreamName;
import io.hadron.proto.frame.Method;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/** Runs calls on the event loop of a lane, while the application's thread waits. */
record BlockingCalls(Lane lane) {

    <M extends MessageLite> M call(Method method, MessageLite request, Parser<M> parser) {
        return await(() -> lane.call(method, request, parser));
    }

    <M extends MessageLite> M atLeader(
            Method method,
            StreamName stream,
            int partition,
            LongFunction<MessageLite> request,
            Parser<M> parser) {
        return await(() ->
                lane.callLeader(new Lane.LeaderCall<>(method, stream, partition, parser), request));
    }

    int partitionsOf(StreamName stream) {
        return await(() ->
                        lane.retrying(
                                "asking for " + stream,
                                lane.options().requestTimeout(),
                                () -> lane.stream(stream)))
                .getPartitionsCount();
    }

    <T> T await(Supplier<CompletableFuture<T>> action) {
        lane.refuseOnClientThread("an admin call");
        return Calls.await(
                CompletableFuture.supplyAsync(action, lane.loop()).thenCompose(done -> done));
    }
}
