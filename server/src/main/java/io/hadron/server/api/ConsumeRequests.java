package io.hadron.server.api;

import io.hadron.control.consumer.ChannelTable;
import io.hadron.control.consumer.ConsumerController;
import io.hadron.control.consumer.Settlements;
import io.hadron.control.session.Failures;
import io.hadron.control.session.Feed;
import io.hadron.control.session.Reply;
import io.hadron.control.session.TrafficObserver;
import io.hadron.control.shard.Shard;
import io.hadron.control.stream.PartitionPlace;
import io.hadron.control.stream.StreamController;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject.GroupInfo;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Credit;
import io.hadron.proto.wire.Delivery;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.SettleRequest;
import io.hadron.proto.wire.SettleResponse;
import io.hadron.proto.wire.SubscribeRequest;
import io.hadron.proto.wire.Subscribed;
import io.hadron.server.api.calls.FreshMetadata;
import io.hadron.server.api.calls.PartitionLookup;
import io.hadron.server.api.calls.RequestFailure;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Answers subscribe and settle requests of consumers, on the partition's shard. */
final class ConsumeRequests {
    /** Such a request takes less time than the wake of a shard. */
    private static final int FEW_SETTLEMENTS = 8;

    private static final int MAX_MEMBER_NAME = 256;

    private final PartitionLookup lookup;
    private final FreshMetadata fresh;
    private final TrafficObserver traffic;
    private final Executor virtualThreads;

    ConsumeRequests(
            PartitionLookup lookup,
            FreshMetadata fresh,
            TrafficObserver traffic,
            Executor virtualThreads) {
        this.lookup = lookup;
        this.fresh = fresh;
        this.traffic = traffic;
        this.virtualThreads = virtualThreads;
    }

    void subscribe(SubscribeRequest header, ClientChannel<Subscribed, Delivery> feed)
            throws RequestFailure {
        StreamController partition = lookup.partition(header.getGroup());
        GroupInfo group = group(partition, header.getConsumerGroup());
        if (group == null) {
            refuse(feed, partition.place(), header.getConsumerGroup());
            return;
        }
        ConsumerController consumers = lookup.partitions().consumersOf(header.getGroup());
        if (consumers == null) {
            throw partition.isServing()
                    ? new RequestFailure(
                            ErrorCode.UNAVAILABLE,
                            "the consumer controller of " + partition.place() + " is starting")
                    : new RequestFailure(partition.notServing());
        }
        if (header.getMember().length() > MAX_MEMBER_NAME) {
            throw new RequestFailure(
                    ErrorCode.LIMIT_EXCEEDED,
                    "a member's name has at most " + MAX_MEMBER_NAME + " characters");
        }
        Member member = new Member(consumers);
        feed.attach(member);
        String name = header.getMember().isEmpty() ? feed.caller().name() : header.getMember();
        partition
                .shard()
                .execute(() -> {
                    if (!consumers.isLeading()) {
                        feed.end(consumers.notLeading());
                        return;
                    }
                    member.open(
                            feed,
                            group,
                            new ChannelTable.Joining(
                                    name,
                                    Integer.toUnsignedLong(header.getCredit()),
                                    header.getReportsTakes(),
                                    header.getKnowsAsides(),
                                    Integer.toUnsignedLong(header.getPullBytes()),
                                    header.getTakesRuns(),
                                    header.getKnowsWaits(),
                                    header.getIsolates()));
                });
    }

    /** The group, or null if this node does not know it on the partition's stream. */
    private @Nullable GroupInfo group(StreamController partition, String name)
            throws RequestFailure {
        try {
            GroupInfo group =
                    lookup.metadata()
                            .get()
                            .group(
                                    QualifiedName.of(
                                            partition.place().name().namespace().value(), name));
            return group != null && group.streamId().equals(partition.place().stream())
                    ? group
                    : null;
        } catch (IllegalArgumentException e) {
            throw new RequestFailure(ErrorCode.INVALID_NAME, String.valueOf(e.getMessage()));
        }
    }

    /**
     * Refuses a consumer of a group that this node does not know. If the cluster controller knows
     * the group, it was just created, and the consumer is asked to retry.
     */
    private void refuse(Feed<?, ?> feed, PartitionPlace place, String name) {
        virtualThreads.execute(() -> feed.end(unknown(place, name)));
    }

    private Failure unknown(PartitionPlace place, String name) {
        try {
            MetadataView view = fresh.fresh();
            GroupInfo group = view.group(QualifiedName.of(place.name().namespace().value(), name));
            return group != null && group.streamId().equals(place.stream())
                    ? Failures.of(
                            ErrorCode.UNAVAILABLE,
                            "the group is starting on " + place + ": it was defined a moment ago")
                    : Failures.of(
                            ErrorCode.UNKNOWN_GROUP,
                            "stream " + place.name() + " has no consumer group " + name);
        } catch (RequestFailure e) {
            return e.failure();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Failures.of(ErrorCode.SHUTTING_DOWN, "this node is stopping");
        }
    }

    /** A delivery channel as its connection sees it. Its fields belong to the shard. */
    private static final class Member implements Channels.Source {
        private final ConsumerController consumers;
        private boolean closed;
        private long number = -1;

        private Member(ConsumerController consumers) {
            this.consumers = consumers;
        }

        void open(Feed<Subscribed, Delivery> feed, GroupInfo group, ChannelTable.Joining joining) {
            if (!closed) {
                number = consumers.channels().open(feed, group.id(), joining);
            }
        }

        @Override
        public void grant(Credit credit) {
            consumers
                    .partition()
                    .shard()
                    .execute(() -> consumers.channels().grant(number, credit.getAdd()));
        }

        @Override
        public void close(boolean lost, Runnable then) {
            consumers
                    .partition()
                    .shard()
                    .execute(() -> {
                        closed = true;
                        consumers.channels().close(number, lost);
                        if (lost) {
                            then.run();
                        } else {
                            consumers.channels().afterClosed(then);
                        }
                    });
        }
    }

    void settle(Call<SettleRequest, SettleResponse> call) throws RequestFailure {
        SettleRequest header = call.request();
        if (!(call.channels().get(header.getChannel()) instanceof Member member)) {
            throw new RequestFailure(
                    ErrorCode.UNKNOWN_CHANNEL,
                    "this connection has no delivery channel " + header.getChannel());
        }
        Reply<SettleResponse> reply = call.reply();
        Runnable task =
                () -> {
                    if (member.consumers.isLeading()) {
                        new Settlements(member.consumers, traffic)
                                .settle(member.number, header, reply);
                    } else {
                        reply.fail(member.consumers.notLeading());
                    }
                };
        Shard shard = member.consumers.partition().shard();
        if (header.getSettlementsCount() <= FEW_SETTLEMENTS) {
            shard.executeHere(task);
        } else {
            shard.execute(task);
        }
    }
}
