package io.hadron.gateway.records;

import io.hadron.client.StartAt;
import io.hadron.control.share.Shares;
import io.hadron.control.share.Team;
import io.hadron.gateway.route.ApiFailure;
import io.hadron.gateway.route.HttpAnswer;
import io.hadron.gateway.route.Param;
import io.hadron.gateway.route.Request;
import io.hadron.gateway.route.Route;
import io.hadron.operations.LazyJson;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.data.RecordCopy;
import io.hadron.operations.data.RecordFilter;
import io.hadron.operations.data.RecordJson;
import io.hadron.operations.data.RecordPreview;
import io.hadron.operations.data.Starts;
import io.hadron.operations.page.Cursor;
import io.hadron.operations.page.Effort;
import io.hadron.operations.page.Follower;
import io.hadron.operations.page.Page;
import io.hadron.operations.page.PageSearch;
import io.hadron.operations.page.Selection;
import io.hadron.server.gateway.MemoryBudget;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/** Reads, searches and follows a stream. */
public final class ReadRoutes {
    private static final String EVENTS = "text/event-stream";
    private static final String NO_CURSOR = "none";
    private static final int MOST_RECORDS = 1_000;
    private static final int MOST_PARTITIONS_AT_ONCE = 10_000;
    private static final Duration MEMORY_WAIT = Duration.ofSeconds(6);

    /** The buffers of an event stream, and both ends of a partition's channel. */
    private static final int FOLLOWER_BYTES = 8 << 10;

    private static final int PARTITION_BYTES = 1 << 10;

    private static final Param<String> FROM =
            Param.text(
                    "from",
                    "first, latest, an offset, a time, or how long ago. Default: first; latest for an event stream.");
    private static final Param<Integer> COUNT =
            Param.integer(
                            "count",
                            1,
                            MOST_RECORDS,
                            "The number of records. An event stream ends only if it is given.")
                    .orElse("10");
    private static final Param<Integer> LAST =
            Param.integer(
                    "last", 1, MOST_RECORDS, "This many of the newest records, instead of count.");
    private static final Param<Integer> PARTITION =
            Param.integer("partition", 0, Integer.MAX_VALUE, "Only this partition.");
    private static final Param<String> KEY = Param.text("key", "Only records with this key.");
    private static final Param<String> TYPE = Param.text("type", "Only CloudEvents of this type.");
    private static final Param<String> UNTIL =
            Param.text("until", "Only records before this time or offset.");
    private static final Param<String> CONTAINS =
            Param.text("contains", "Only records with this plain text in key, value or headers.");
    private static final Param<String> CURSOR =
            Param.text(
                            "cursor",
                            "Continues a read; repeat its filters. The word none asks for a single page.")
                    .orElse("");
    private static final Param<Integer> PREVIEW =
            Param.integer(
                    "preview", 1, 1 << 16, "Cuts key, value and header values to this many bytes.");
    private static final Param<Boolean> ADDRESSED =
            Param.flag(
                    "addressed",
                    "Also returns calls, answers, and records that were redriven for one group, each with its addressee.");
    public static final Param<Boolean> JSON_VALUES =
            Param.flag(
                    "jsonValues", "Embeds JSON values of up to 128 KiB instead of quoting them.");

    private final MemoryBudget budget;
    private final Decoders decoders;
    private final PartitionTurns turns = new PartitionTurns(MOST_PARTITIONS_AT_ONCE, MEMORY_WAIT);

    /**
     * Bytes for the fixed parts of followers. Without this bound they would leave no room for their
     * own batches.
     */
    private final Shares followerBytes;

    public ReadRoutes(MemoryBudget budget, Decoders decoders) {
        this.decoders = decoders;
        this.budget = budget;
        this.followerBytes = new Shares(budget.limit() / 8 * 3);
    }

    public List<Route> routes() {
        return List.of(
                Route.get(
                                "/streams/{namespace}/{name}/records",
                                "Reads records without consuming them, or follows the stream.")
                        .command("peek", "sub")
                        .params(
                                FROM,
                                COUNT,
                                LAST,
                                PARTITION,
                                KEY,
                                TYPE,
                                UNTIL,
                                CONTAINS,
                                CURSOR,
                                PREVIEW,
                                ADDRESSED,
                                JSON_VALUES,
                                Decoders.DECODE)
                        .alsoAnswers(EVENTS)
                        .answerHeader("Hadron-Cursor", "Continues the read. Absent at the end.")
                        .answerHeader(
                                "Hadron-Follow",
                                "With the first page of last: a cursor for all newer records.")
                        .answerHeader("Hadron-Partitions", "The number of the stream's partitions.")
                        .answerHeader("Hadron-Scanned", "The records that this answer has passed.")
                        .answerHeader("Hadron-Remaining", "The offsets that are still ahead.")
                        .answerHeader(
                                "Hadron-Undecided",
                                "The records of open transactions that were left out, if any.")
                        .answerHeader(
                                "Hadron-Expired",
                                "The wanted offsets that were already deleted, if any.")
                        .answerHeader(
                                "Hadron-Undecoded",
                                "The records that a search has passed without being able to decode them, if any.")
                        .answersList(RecordPreview.class, this::answer));
    }

    private HttpAnswer<List<RecordPreview>> answer(Request request) throws InterruptedException {
        int partitions =
                request.admin().metadata(List.of(request.stream())).getFirst().partitions().size();
        return turns.run(
                request.exchange().team(),
                partitions,
                () -> request.accepts(EVENTS) ? follow(request) : read(request, partitions));
    }

    private Selection selection(
            Request request, StartAt otherwise, String cursor, ReadBuffers memory) {
        String stream = request.stream();
        RecordFilter filter =
                new RecordFilter(
                        request.find(KEY),
                        request.find(TYPE),
                        request.find(CONTAINS),
                        Starts.checked(request, "--until", request.find(UNTIL), stream));
        return new Selection(
                stream,
                request.find(PARTITION),
                Objects.requireNonNullElse(
                        Starts.checked(request, "--from", request.find(FROM), stream), otherwise),
                cursor.isEmpty() || cursor.equals(NO_CURSOR) ? null : Cursor.parse(cursor),
                filter.withAddressed(request.get(ADDRESSED))
                        .decoding(
                                decoders.open(request, stream, memory),
                                request.get(Decoders.DECODE)),
                Objects.requireNonNullElse(request.find(PREVIEW), RecordCopy.WHOLE));
    }

    private HttpAnswer<List<RecordPreview>> read(Request request, int partitions) {
        Page page = search(request);
        RecordJson form = RecordJson.forWriting(request.get(JSON_VALUES));
        HttpAnswer<List<RecordPreview>> answer =
                HttpAnswer.json(
                                LazyJson.list(
                                        page.records().size(),
                                        i -> page.records().get(i).row(form)))
                        .unbuffered();
        Page.Progress progress = page.progress();
        answer.header("Hadron-Partitions", Integer.toString(partitions))
                .header("Hadron-Scanned", Long.toString(progress.scanned()))
                .header("Hadron-Remaining", Long.toString(progress.remaining()));
        if (progress.undecided() > 0) {
            answer.header("Hadron-Undecided", Long.toString(progress.undecided()));
        }
        if (progress.expired() > 0) {
            answer.header("Hadron-Expired", Long.toString(progress.expired()));
        }
        if (progress.undecoded() > 0) {
            answer.header("Hadron-Undecoded", Long.toString(progress.undecoded()));
        }
        if (page.next() != null && !request.get(CURSOR).equals(NO_CURSOR)) {
            answer.header("Hadron-Cursor", page.next().text());
        }
        if (page.newer() != null && page.newer().fits()) {
            answer.header("Hadron-Follow", page.newer().text());
        }
        return answer;
    }

    private Page search(Request request) {
        ReadBuffers memory = new ReadBuffers(budget.open(request.exchange().team()));
        request.afterAnswer(_ -> memory.close());
        Selection selection = selection(request, StartAt.first(), request.get(CURSOR), memory);
        Cursor cursor = selection.cursor();
        boolean backwards = cursor == null ? request.has(LAST) : cursor.isBackwards();
        if (request.has(LAST) && (request.has(COUNT) || !backwards)) {
            throw OperationFailure.usage(
                    "last excludes count, and a cursor that leads forwards",
                    "Leave one of them out.");
        }
        Effort effort =
                new Effort(
                        memory,
                        System::nanoTime,
                        () -> request.exchange().isOpen() && !memory.hasStarved(MEMORY_WAIT));
        try {
            return PageSearch.read(
                    request,
                    selection,
                    backwards,
                    request.get(request.has(LAST) ? LAST : COUNT),
                    effort);
        } catch (OperationFailure e) {
            throw memory.hasStarved(Duration.ZERO)
                    ? noRoom("other HTTP requests hold the memory for the next batch")
                    : e;
        }
    }

    private HttpAnswer<List<RecordPreview>> follow(Request request) {
        if (request.has(LAST)) {
            throw OperationFailure.usage(
                    "an event stream does not take last",
                    "Read the newest records first, and pass the header Hadron-Follow as cursor.");
        }
        // A browser repeats its first address when it resumes, so the header goes before the
        // parameters.
        String resumed = Objects.requireNonNullElse(request.header("Last-Event-ID"), "");
        ReadBuffers memory =
                ReadBuffers.ofEventStream(budget.open(request.exchange().team()), Long.MAX_VALUE);
        Selection selection =
                selection(
                        request,
                        StartAt.latest(),
                        resumed.isBlank() ? request.get(CURSOR) : resumed,
                        memory);
        Follower follower = new Follower(request, selection, memory);
        RecordFeed feed =
                new RecordFeed(
                        follower,
                        memory,
                        RecordJson.forWriting(request.get(JSON_VALUES)),
                        request.has(COUNT) ? request.get(COUNT) : Long.MAX_VALUE);
        int fixedBytes = FOLLOWER_BYTES + PARTITION_BYTES * follower.partitions();
        Team team = request.exchange().team();
        if (!followerBytes.tryTake(team, fixedBytes)) {
            throw noRoom(
                    "this node serves as many followers as its memory allows for " + team.name());
        }
        request.afterAnswer(_ -> {
            followerBytes.give(team, fixedBytes);
            feed.close();
        });
        request.charge(fixedBytes);
        follower.open();
        return HttpAnswer.events(feed);
    }

    private static ApiFailure noRoom(String message) {
        return ApiFailure.overloaded(message, "Try again later, or use another node.");
    }
}
