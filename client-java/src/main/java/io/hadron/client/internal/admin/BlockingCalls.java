package io.hadron.client.internal.admin;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.hadron.client.internal.cluster.Calls;
import io.hadron.client.internal.cluster.Lane;
import io.hadron.client.internal.cluster.StreamName;
import io.hadron.client.internal.net.Failures;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.MetadataRequest;
import io.hadron.proto.wire.MetadataResponse;
import java.util.List;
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

    /** Asks a node, since the cache hears of added partitions only while the stream is watched. */
    int partitionsOf(StreamName stream) {
        return metadata(List.of(stream.toString())).getStreams(0).getPartitionsCount();
    }

    /** Also updates the cache. */
    MetadataResponse metadata(List<String> streams) {
        MetadataRequest.Builder request = MetadataRequest.newBuilder();
        streams.forEach(stream -> request.addStreams(StreamName.parse(stream).toString()));
        MetadataResponse response =
                await(() ->
                        lane.call(Method.METADATA, request.build(), MetadataResponse.parser())
                                .thenApply(answer -> {
                                    lane.learn(answer);
                                    return answer;
                                }));
        if (response.getUnknownCount() > 0) {
            throw Failures.of(
                    ErrorCode.UNKNOWN_STREAM,
                    "there is no stream " + String.join(", ", response.getUnknownList()));
        }
        return response;
    }

    <T> T await(Supplier<CompletableFuture<T>> action) {
        lane.refuseOnClientThread("an admin call");
        return Calls.await(
                CompletableFuture.supplyAsync(action, lane.loop()).thenCompose(done -> done));
    }
}
