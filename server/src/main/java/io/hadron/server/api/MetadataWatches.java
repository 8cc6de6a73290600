package io.hadron.server.api;

import io.hadron.control.session.Failures;
import io.hadron.core.cluster.MetadataView;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Credit;
import io.hadron.proto.wire.MetadataRequest;
import io.hadron.proto.wire.MetadataResponse;
import io.hadron.proto.wire.NodeInfo;
import io.hadron.proto.wire.PartitionInfo;
import io.hadron.proto.wire.StreamInfo;
import io.hadron.proto.wire.WatchRequest;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Pushes changes of leaders to the clients that watch a stream. Changes that arrive during a push
 * are pushed together next. Any thread.
 */
final class MetadataWatches {
    /** Watches of clients with more unread bytes end; such a client must open them again. */
    private static final long MAX_PENDING_BYTES = 4 << 20;

    /** One stream, in the state that its watchers know. */
    private static final class WatchedStream {
        private final Set<ClientChannel<MetadataResponse, MetadataResponse>> watchers =
                new LinkedHashSet<>();
        private final Map<Integer, PartitionInfo> partitions = new HashMap<>();
        private long streamId;
        private StreamInfo settings = StreamInfo.getDefaultInstance();

        /** Takes the stream's new state. Returns it with only the partitions that have changed. */
        private StreamInfo.Builder learn(StreamInfo now) {
            if (now.getId() != streamId) {
                streamId = now.getId();
                partitions.clear();
            }
            StreamInfo.Builder news = now.toBuilder().clearPartitions();
            settings = news.build();
            for (PartitionInfo partition : now.getPartitionsList()) {
                if (!partition.equals(partitions.put(partition.getIndex(), partition))) {
                    news.addPartitions(partition);
                }
            }
            return news;
        }
    }

    private final ClusterAnswers cluster;
    private final Executor executor;
    private final ReentrantLock lock = new ReentrantLock();
    private final Map<String, WatchedStream> streams = new ConcurrentHashMap<>();
    private final AtomicBoolean woken = new AtomicBoolean();
    private List<NodeInfo> nodes = List.of();

    /** The version of the metadata that all watchers know. */
    private long toldVersion = -1;

    MetadataWatches(ClusterAnswers cluster, Executor executor) {
        this.cluster = cluster;
        this.executor = executor;
    }

    /** The metadata has changed. Returns at once. */
    void changed() {
        if (!streams.isEmpty() && woken.compareAndSet(false, true)) {
            executor.execute(this::tell);
        }
    }

    /**
     * Ends all watches, as this node does not learn of new leaders: clients should ask another
     * node. Returns at once.
     */
    void sendAway() {
        if (!streams.isEmpty()) {
            executor.execute(this::endAll);
        }
    }

    private void endAll() {
        lock.lock();
        try {
            streams.values().stream()
                    .flatMap(watched -> watched.watchers.stream())
                    .forEach(watcher ->
                            watcher.end(
                                    Failures.of(
                                            ErrorCode.UNAVAILABLE,
                                            "this node reaches no majority of the cluster, so it does not know the leaders; ask"
                                                    + " another node")));
            streams.clear();
        } finally {
            lock.unlock();
        }
    }

    /** Opens a watch of a stream. Returns at once. */
    void watch(WatchRequest request, ClientChannel<MetadataResponse, MetadataResponse> watcher)
            throws RequestFailure {
        Channels channels = watcher.siblings();
        if (channels.isFull()) {
            throw new RequestFailure(
                    ErrorCode.TOO_MANY_CHANNELS, "a connection may have " + Channels.MAX);
        }
        WatchChannel watch = new WatchChannel(request.getStream(), watcher);
        if (!channels.add(watcher, watch)) {
            throw new RequestFailure(
                    ErrorCode.INVALID_REQUEST, "channel " + watcher.id() + " is open already");
        }
        executor.execute(() -> {
            try {
                open(watch);
            } finally {
                watch.answered.complete(true);
            }
        });
    }

    /** Answers with the stream's state, and begins to push its changes. */
    private void open(WatchChannel watch) {
        String stream = watch.stream;
        ClientChannel<MetadataResponse, MetadataResponse> watcher = watch.watcher;
        try {
            // A stream that this node does not know may be new.
            cluster.sureMetadata(
                    MetadataRequest.newBuilder().addStreams(stream).build(), _ -> false);
        } catch (RequestFailure e) {
            watcher.end(e.failure());
            return;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return;
        }
        lock.lock();
        try {
            // The other watchers must know the state that the new one gets, or they would miss a
            // change.
            MetadataView view = cluster.current();
            tellAll(view);
            MetadataResponse response = ask(view, stream);
            watcher.opened(response);
            if (response.getStreamsCount() == 0) {
                watcher.detach();
                return;
            }
            nodes = response.getNodesList();
            WatchedStream watched = streams.computeIfAbsent(stream, name -> new WatchedStream());
            watched.learn(response.getStreams(0));
            watched.watchers.add(watcher);
        } finally {
            lock.unlock();
        }
        changed(); // changes are ignored while no stream is watched
    }

    private MetadataResponse ask(MetadataView view, String stream) {
        return cluster.metadata(
                view, MetadataRequest.newBuilder().addStreams(stream).build(), _ -> false);
    }

    private void tell() {
        woken.set(false);
        lock.lock();
        try {
            tellAll(cluster.current());
        } finally {
            lock.unlock();
        }
    }

    private void tellAll(MetadataView view) {
        if (view.version() == toldVersion) {
            return;
        }
        toldVersion = view.version();
        List<NodeInfo> known = nodes;
        Iterator<Map.Entry<String, WatchedStream>> all = streams.entrySet().iterator();
        while (all.hasNext()) {
            Map.Entry<String, WatchedStream> entry = all.next();
            MetadataResponse response = ask(view, entry.getKey());
            WatchedStream watched = entry.getValue();
            nodes = response.getNodesList();
            if (response.getStreamsCount() == 0) {
                watched.watchers.forEach(watcher -> {
                    watcher.push(response, List.of());
                    watcher.detach();
                });
                all.remove();
                continue;
            }
            StreamInfo before = watched.settings;
            StreamInfo.Builder news = watched.learn(response.getStreams(0));
            if (news.getPartitionsCount() > 0
                    || !watched.settings.equals(before)
                    || !nodes.equals(known)) {
                push(watched, response.toBuilder().setStreams(0, news).build());
            }
        }
    }

    private static void push(WatchedStream watched, MetadataResponse news) {
        watched.watchers.removeIf(watcher -> {
            boolean slow = watcher.pendingBytes() > MAX_PENDING_BYTES;
            if (slow) {
                watcher.end(
                        Failures.of(
                                ErrorCode.OVERLOADED,
                                "the client does not read fast enough on this connection"));
            } else {
                watcher.push(news, List.of());
            }
            return slow;
        });
    }

    private void forget(String stream, ClientChannel<MetadataResponse, MetadataResponse> watcher) {
        lock.lock();
        try {
            WatchedStream watched = streams.get(stream);
            if (watched != null && watched.watchers.remove(watcher) && watched.watchers.isEmpty()) {
                streams.remove(stream);
            }
        } finally {
            lock.unlock();
        }
    }

    /** One client's watch of one stream. */
    private final class WatchChannel implements Channels.Source {
        private final String stream;
        private final ClientChannel<MetadataResponse, MetadataResponse> watcher;
        private final CompletableFuture<Boolean> answered = new CompletableFuture<>();

        private WatchChannel(
                String stream, ClientChannel<MetadataResponse, MetadataResponse> watcher) {
            this.stream = stream;
            this.watcher = watcher;
        }

        @Override
        public void grant(Credit credit) {
            // Pushes of metadata are small and need no credit.
        }

        @Override
        public void close(boolean lost, Runnable then) {
            // The opening runs on another thread, and may not have added the watcher yet.
            answered.thenRunAsync(
                    () -> {
                        forget(stream, watcher);
                        then.run();
                    },
                    executor);
        }
    }
}
