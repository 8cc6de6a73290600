package io.hadron.client.internal.transaction;

import io.hadron.client.internal.cluster.Lane;
import io.hadron.client.internal.cluster.StreamName;
import io.hadron.client.internal.publish.RecordRules;
import io.hadron.client.internal.publish.StreamLimits;
import io.hadron.proto.wire.StreamInfo;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * The streams that transactions publish to. Any thread can read it without a hand-over to the event
 * loop.
 */
final class TargetStreams {
    /** One version of a stream's metadata. */
    record Target(String name, StreamInfo info, StreamLimits limits, RecordRules rules) {}

    private final Lane lane;
    private final Map<String, Target> known = new ConcurrentHashMap<>();

    TargetStreams(Lane lane) {
        this.lane = lane;
    }

    /** Returns the stream. The first call for a name waits for the cluster. */
    Target find(String stream) {
        Target target = known.get(stream);
        if (target != null) {
            return target;
        }
        StreamName name = StreamName.parse(stream);
        lane.refuseOnClientThread("the first publish(stream, event) to " + name);
        return Transactions.lookUp(
                lane,
                () ->
                        lane.retrying(
                                "publishing to " + name,
                                lane.options().requestTimeout(),
                                () -> ask(stream, name)));
    }

    private CompletableFuture<Target> ask(String key, StreamName name) {
        return lane.stream(name)
                .thenCombine(lane.maxBatchBytes(), (info, bytes) -> follow(key, name, info, bytes));
    }

    private Target follow(String key, StreamName name, StreamInfo first, int maxBatchBytes) {
        RecordRules rules = new RecordRules(name.toString(), lane);
        Function<StreamInfo, Target> of =
                info ->
                        new Target(
                                name.toString(),
                                info,
                                StreamLimits.of(info, maxBatchBytes, DraftBatch.FULL_BYTES),
                                rules);
        Target target = of.apply(first);
        if (known.put(key, target) == null) {
            lane.listen(
                    name,
                    -1,
                    new Runnable() {
                        @Override
                        public void run() {
                            StreamInfo info = lane.known(name);
                            if (info == null) {
                                known.remove(key);
                                lane.unlisten(name, this);
                            } else {
                                known.put(key, of.apply(info));
                            }
                        }
                    });
        }
        return target;
    }
}
