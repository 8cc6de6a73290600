package io.hadron.server.api;

import io.hadron.control.fetch.FetchReadAhead;
import io.hadron.control.fetch.KafkaOffsetQuery;
import io.hadron.control.fetch.MultiPartitionFetch;
import io.hadron.control.fetch.PartitionFetchResult;
import io.hadron.control.session.Reply;
import io.hadron.control.stream.StreamController;
import io.hadron.core.model.ObjectId;
import io.hadron.server.api.access.Guard;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.access.Right;
import io.hadron.server.api.calls.RequestFailure;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The door for a protocol that reads many partitions in one request. A connection has one. The
 * protocol applies the consume quota. Thread-safe; no method blocks.
 */
public final class PartitionReads {
    private static final String FETCH = DataOperations.FETCH.name();
    private static final int MAX_AUDITED = 10_000;

    private final ApiConnection connection;
    private final Handlers node;
    private final FetchReadAhead ahead;

    /** A connection's reads of a stream leave one audit record, as a channel does. */
    private final Set<ObjectId> audited = ConcurrentHashMap.newKeySet();

    public record Part(MultiPartitionFetch.Wanted wanted, Reply<PartitionFetchResult> reply) {}

    /**
     * Two of these are equal while no partition has moved, and no right of the caller has changed.
     */
    public record Conditions(Guard guard, long layoutVersion, boolean suspended) {}

    public PartitionReads(ApiConnection connection) {
        this.connection = connection;
        this.node = connection.api.handlers;
        this.ahead = new FetchReadAhead(node.aheadMemory, node.tierMemory, connection::team);
    }

    /**
     * Starts a fetch. The failure of one partition ends the wait of all.
     *
     * @param watching null for a reader that names all its partitions each time
     * @param done runs after the replies, which are called one after another
     * @return an action that ends the wait
     */
    public Runnable fetch(
            List<Part> parts,
            MultiPartitionFetch.Limits limits,
            MultiPartitionFetch.@Nullable Watching watching,
            Runnable done) {
        MultiPartitionFetch fetch =
                new MultiPartitionFetch(
                        limits, ahead, watching == null ? null : checked(watching), done);
        boolean failed = false;
        for (Part part : parts) {
            MultiPartitionFetch.Wanted wanted = part.wanted();
            Needs needs = Needs.partition(Right.CONSUME, wanted.group());
            try {
                connection.checkpoint.require(FETCH, needs);
                StreamController partition = node.read.lookup().partition(wanted.group());
                audit(partition.place().stream(), needs);
                fetch.add(
                        partition,
                        wanted,
                        connection.checkpoint.atAnswer(FETCH, needs, part.reply()));
            } catch (RequestFailure e) {
                failed = true;
                part.reply().fail(e.failure());
            }
        }
        fetch.start();
        if (failed) {
            fetch.finish();
        }
        return fetch::finish;
    }

    public Conditions conditions() {
        return new Conditions(
                connection.checkpoint.guard(),
                node.metadata.get().layoutVersion(),
                connection.api.suspension() != null);
    }

    private MultiPartitionFetch.Watching checked(MultiPartitionFetch.Watching watching) {
        return new MultiPartitionFetch.Watching(
                watching.watch(),
                group ->
                        connection.checkpoint.atAnswer(
                                FETCH,
                                Needs.partition(Right.CONSUME, group),
                                watching.replies().apply(group)));
    }

    private void audit(ObjectId stream, Needs needs) {
        if (!audited.contains(stream)) {
            if (audited.size() >= MAX_AUDITED) {
                audited.clear();
            }
            audited.add(stream);
            node.door.opened(
                    connection.caller(), DataOperations.FETCH, stream, AuditSubject.namedBy(needs));
        }
    }

    /**
     * @param term the term that the caller expects, or -1 for any
     */
    public void ask(
            long group, long term, KafkaOffsetQuery question, Reply<KafkaOffsetQuery.Found> reply) {
        try {
            connection.checkpoint.require(
                    DataOperations.OFFSET.name(), Needs.partition(Right.VIEW, group));
            StreamController partition = node.read.lookup().consult(group);
            // Sarama repeats a refused question once, without a pause, and then fails.
            partition
                    .dormancy()
                    .afterWake(() -> question.ask(partition, term, connection.team(), reply));
        } catch (RequestFailure e) {
            reply.fail(e.failure());
        }
    }
}
