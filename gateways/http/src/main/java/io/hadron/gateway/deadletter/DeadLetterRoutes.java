package io.hadron.gateway.deadletter;

import io.hadron.client.Message;
import io.hadron.client.admin.ObjectRef;
import io.hadron.gateway.insight.Polls;
import io.hadron.gateway.records.Decoders;
import io.hadron.gateway.records.ReadBuffers;
import io.hadron.gateway.route.HttpAnswer;
import io.hadron.gateway.route.Param;
import io.hadron.gateway.route.Request;
import io.hadron.gateway.route.Route;
import io.hadron.operations.Deadline;
import io.hadron.operations.ObjectNames;
import io.hadron.operations.Report;
import io.hadron.operations.data.RecordCopy;
import io.hadron.operations.data.RecordJson;
import io.hadron.operations.data.RecordPreview;
import io.hadron.operations.deadletter.Allowance;
import io.hadron.operations.deadletter.DeadLetterOperations;
import io.hadron.operations.deadletter.DeadLetterQueue;
import io.hadron.operations.deadletter.DeadLetterRow;
import io.hadron.operations.deadletter.Letter;
import io.hadron.operations.deadletter.LetterOwner;
import io.hadron.operations.deadletter.LetterPages;
import io.hadron.operations.deadletter.LetterReasons;
import io.hadron.operations.deadletter.PurgeResult;
import io.hadron.operations.deadletter.RedriveOrder;
import io.hadron.operations.deadletter.RedriveResult;
import io.hadron.operations.deadletter.SentBefore;
import io.hadron.operations.decode.RecordDecoder;
import io.hadron.operations.schema.ObjectOperations;
import io.hadron.server.gateway.MemoryBudget;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The routes of {@code hadron dlq}. Long work is cut into parts, which a cursor joins. */
public final class DeadLetterRoutes {
    private static final String LETTERS = "/dlq/{namespace}/{name}";
    private static final String NEXT = "Hadron-Cursor";
    private static final String NEXT_MEANS = "Pass it as cursor to go on. It is absent at the end.";
    private static final Duration SEARCHING = Duration.ofSeconds(5);
    private static final Duration REDRIVING = Duration.ofSeconds(20);
    private static final long PAGE_BYTES = 2 << 20;

    /** The table of reasons, or the batches that a redrive publishes. */
    private static final long WORKING_BYTES = 3 << 20;

    private static final Param<Boolean> PIPELINE =
            Param.flag("pipeline", "The pipeline of this name, even if a group has the name too.");
    private static final Param<String> CURSOR =
            Param.text("cursor", "The cursor of the last answer. Keep all other parameters.")
                    .orElse("");
    private static final Param<String> REASON =
            Param.text("reason", "Only the letters with exactly this reason.");
    private static final Param<String> STATE =
            Param.choice("state", "Only the letters in this state.", "waiting", "sent");
    private static final Param<Integer> SHOWN =
            Param.integer("count", 1, 1_000, "At most this many.").orElse("100");
    private static final Param<Integer> PREVIEW =
            Param.integer(
                    "preview",
                    1,
                    RecordCopy.WHOLE,
                    "Cut keys, values and headers to this many bytes.");
    private static final Param<Long> SENT =
            Param.number("count", 0, Long.MAX_VALUE, "At most this many, over all parts.");
    private static final Param<String> TO =
            Param.text("to", "Send the letters to this stream instead, such as shop/retries.");
    private static final Param<Boolean> ALL_GROUPS =
            Param.flag(
                    "allGroups",
                    "The other groups and pipelines of the stream get the letters too.");
    private static final Param<String> LETTER =
            Param.text("letter", "Only this letter of the dead-letter stream, such as 0/7.")
                    .repeated();

    private final MemoryBudget budget;
    private final Polls polls;
    private final Decoders decoders;
    private final PausedSearches searches = new PausedSearches();

    public DeadLetterRoutes(MemoryBudget budget, Polls polls, Decoders decoders) {
        this.decoders = decoders;
        this.budget = budget;
        this.polls = polls;
    }

    public List<Route> routes() {
        return List.of(
                Route.get(
                                "/dlq",
                                "List groups and pipelines with the numbers of their dead letters.")
                        .command("dlq list")
                        .params(Param.NAMESPACE)
                        .listing()
                        .answersList(DeadLetterQueue.class, this::list),
                Route.get(LETTERS, "Show dead letters, the oldest first.")
                        .command("dlq show")
                        .params(PIPELINE, SHOWN, REASON, STATE, PREVIEW, CURSOR, Decoders.DECODE)
                        .answerHeader(NEXT, NEXT_MEANS)
                        .answersList(DeadLetterRow.class, this::show),
                Route.get(LETTERS + "/reasons", "Count dead letters by reason.")
                        .params(PIPELINE, CURSOR)
                        .answerHeader(NEXT, NEXT_MEANS)
                        .answers(LetterReasons.class, this::reasons),
                Route.post(
                                LETTERS + "/redrive",
                                "Send dead letters back, each once. While the answer has more, repeat with its cursor.")
                        .command("dlq redrive")
                        .params(PIPELINE, LETTER, REASON, TO, ALL_GROUPS, SENT, CURSOR)
                        .answers(RedriveResult.class, this::redrive),
                Route.post(LETTERS + "/purge", "Delete the dead letters of a group or pipeline.")
                        .command("dlq purge")
                        .params(PIPELINE)
                        .answers(PurgeResult.class, this::purge));
    }

    private HttpAnswer<List<DeadLetterQueue>> list(Request request) throws InterruptedException {
        String namespace = request.get(Param.NAMESPACE);
        return polls.figures(
                request,
                call ->
                        Report.of(
                                DeadLetterOperations.poll(
                                        call, namespace, call.admin().groups(namespace))));
    }

    private HttpAnswer<List<DeadLetterRow>> show(Request request) {
        int preview = Objects.requireNonNullElse(request.find(PREVIEW), RecordCopy.WHOLE);
        int count = request.get(SHOWN);
        List<DeadLetterRow> rows = new ArrayList<>();
        AtomicLong bytes = new AtomicLong();
        UnaryOperator<Message> shown =
                request.get(Decoders.DECODE) ? decoding(request) : UnaryOperator.identity();
        Function<Message, RecordPreview> form =
                stored -> {
                    Message letter = shown.apply(stored);
                    long size = RecordCopy.heapBytes(letter, preview);
                    request.charge(2 * size);
                    bytes.addAndGet(size);
                    return RecordCopy.of(letter, preview).row(new RecordJson(false));
                };
        return page(
                request,
                pages -> {
                    pages.show(
                            request.find(REASON),
                            request.find(STATE),
                            form,
                            row -> {
                                rows.add(row);
                                return rows.size() < count && bytes.get() < PAGE_BYTES;
                            });
                    return rows;
                });
    }

    /** The name of the dead-letter stream comes with its first letter. */
    private UnaryOperator<Message> decoding(Request request) {
        ReadBuffers memory = new ReadBuffers(budget.open(request.exchange().team()));
        request.afterAnswer(_ -> memory.close());
        Map<String, RecordDecoder> byStream = new HashMap<>();
        return letter -> {
            RecordDecoder decoder =
                    byStream.computeIfAbsent(
                            letter.stream(), stream -> decoders.open(request, stream, memory));
            return decoder == null ? letter : decoder.decode(letter);
        };
    }

    private HttpAnswer<LetterReasons> reasons(Request request) {
        request.charge(WORKING_BYTES);
        return page(request, LetterPages::reasons);
    }

    private <T> HttpAnswer<T> page(Request request, Function<LetterPages, T> read) {
        try (ReadBuffers memory = new ReadBuffers(budget.open(request.exchange().team()))) {
            LetterPages pages =
                    new LetterPages(
                            request,
                            owner(request),
                            request.get(CURSOR),
                            new Allowance(Deadline.after(SEARCHING), memory));
            HttpAnswer<T> answer = HttpAnswer.json(read.apply(pages));
            return pages.cursor().isEmpty() ? answer : answer.header(NEXT, pages.cursor());
        }
    }

    /** Kept letters are no error here: the caller must get the cursor, and go on. */
    private HttpAnswer<RedriveResult> redrive(Request request) {
        RedriveOrder order =
                new RedriveOrder(
                        target(request),
                        Objects.requireNonNullElse(request.find(SENT), Long.MAX_VALUE),
                        request.all(LETTER).stream().map(Letter::parse).toList(),
                        request.find(REASON),
                        request.get(CURSOR),
                        request.get(ALL_GROUPS));
        request.charge(WORKING_BYTES);
        LetterOwner owner = owner(request);
        String key = request.caller().id() + " " + owner + " " + order.target();
        SentBefore search = searches.take(key);
        Deadline deadline = Deadline.after(Collections.min(List.of(REDRIVING, request.timeout())));
        try (ReadBuffers memory = new ReadBuffers(budget.open(request.exchange().team()))) {
            Report<RedriveResult> report =
                    DeadLetterOperations.redrive(
                            request, owner, order, new Allowance(deadline, memory), search);
            if (report.json().more()) {
                searches.keep(request.exchange().team(), key, search);
            }
            HttpAnswer<RedriveResult> answer = HttpAnswer.json(report.json());
            return report.shortfall() == null
                    ? answer
                    : answer.header("Hadron-Shortfall", report.shortfall().name());
        }
    }

    private static @Nullable String target(Request request) {
        String to = request.find(TO);
        if (to == null) {
            return null;
        }
        ObjectRef stream = new ObjectNames(() -> request.path("namespace"), null).ref("Stream", to);
        return stream.namespace() + "/" + stream.name();
    }

    private HttpAnswer<PurgeResult> purge(Request request) {
        try (ReadBuffers memory = new ReadBuffers(budget.open(request.exchange().team()))) {
            Allowance allowance = new Allowance(Deadline.after(request.timeout()), memory);
            return HttpAnswer.json(
                    DeadLetterOperations.purge(request, owner(request), allowance, _ -> {}));
        }
    }

    private static LetterOwner owner(Request request) {
        if (request.get(PIPELINE)) {
            // The command has no exit code of its own for a missing pipeline; the route answers
            // 404.
            var _ =
                    ObjectOperations.get(
                            request, List.of(request.names().ref("Pipeline", request.pipeline())));
        }
        return LetterOwner.find(
                request,
                request.names(),
                request.get(PIPELINE) ? "Pipeline/" + request.pipeline() : request.group());
    }
}
