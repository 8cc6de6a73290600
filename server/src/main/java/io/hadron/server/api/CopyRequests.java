package io.hadron.server.api;

import io.hadron.control.copy.CopyPushChannel;
import io.hadron.control.session.Failures;
import io.hadron.control.shard.Shard;
import io.hadron.control.stream.StreamController;
import io.hadron.core.model.FeatureLevel;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.CopyOpenRequest;
import io.hadron.proto.wire.CopyOpened;
import io.hadron.proto.wire.CopyPush;
import io.hadron.proto.wire.Credit;
import io.hadron.server.api.calls.FreshMetadata;
import io.hadron.server.api.calls.PartitionLookup;
import io.hadron.server.api.calls.RequestFailure;

/** Opens the channels that copy partitions. */
record CopyRequests(PartitionLookup lookup, FreshMetadata fresh) {
    void open(CopyOpenRequest request, ClientChannel<CopyOpened, CopyPush> feed)
            throws RequestFailure {
        if (lookup.metadata().get().featureLevel() < FeatureLevel.MIRRORS) {
            throw new RequestFailure(
                    Failures.builder(
                                    ErrorCode.NOT_AVAILABLE_YET,
                                    "the source of a copy needs feature level "
                                            + FeatureLevel.MIRRORS)
                            .setAdvice("Raise the level with: hadron cluster upgrade")
                            .build());
        }
        StreamController partition = lookup.partition(request.getGroup());
        CopyPushChannel channel;
        try {
            channel =
                    new CopyPushChannel(
                            partition,
                            request,
                            feed,
                            feed.siblings().copyWindow(),
                            fresh::isNewest);
        } catch (IllegalArgumentException e) {
            throw new RequestFailure(ErrorCode.INVALID_REQUEST, String.valueOf(e.getMessage()));
        }
        feed.attach(new OnShard(partition.shard(), channel));
        partition.shard().execute(channel::start);
    }

    private record OnShard(Shard shard, CopyPushChannel channel) implements Channels.Source {
        @Override
        public void grant(Credit credit) {
            shard.execute(() -> channel.grant(credit.getAdd()));
        }

        @Override
        public void close(boolean lost, Runnable then) {
            shard.execute(() -> {
                channel.close();
                then.run();
            });
        }
    }
}
