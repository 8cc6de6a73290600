package io.hadron.control.pipeline;

import io.hadron.control.session.Failures;
import io.hadron.control.session.Reply;
import io.hadron.control.stream.ReadRules;
import io.hadron.control.stream.ReadablePartition;
import io.hadron.control.stream.StartSearches;
import io.hadron.core.model.MirrorSpec;
import io.hadron.core.model.ObjectId;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.SchemaObject;
import io.hadron.core.pipeline.decide.PipelineInput;
import io.hadron.core.pipeline.model.InputEvent;
import io.hadron.core.pipeline.model.PipelineEntry;
import io.hadron.core.pipeline.model.PipelineLimits;
import io.hadron.core.pipeline.view.InstanceFinder;
import io.hadron.core.pipeline.view.InstanceView;
import io.hadron.core.pipeline.view.PipelineView;
import io.hadron.core.rows.DamagedRowException;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.InstancesRequest;
import io.hadron.proto.wire.InstancesResponse;
import io.hadron.proto.wire.PipelineAt;
import io.hadron.proto.wire.PipelineFigures;
import io.hadron.proto.wire.PipelineOrder;
import io.hadron.proto.wire.PipelineOrderRequest;
import io.hadron.proto.wire.PipelineOrderResponse;
import io.hadron.proto.wire.TaskOutput;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Answers the questions and orders of operators about the pipelines of one partition. An answer
 * comes when the state that it tells is committed. Shard thread only.
 */
public final class PipelineOperations {
    private static final long TIER_PATIENCE_MS = 1_000;

    /** A request unpacks instances with about 50,000 items at most. */
    static final long LIST_BYTES_PER_REQUEST = 8 << 20;

    private static final int MOST_ROWS = 200;

    private static final int SCANNED_PER_REQUEST = 4_000;

    final StartSearches starts;
    final EndWaiters waiters;
    private final PipelineWriter writer;
    private final Function<ObjectId, @Nullable String> problems;
    private final Function<ObjectId, @Nullable StartPump> pumps;

    PipelineOperations(
            PipelineWriter writer,
            Function<ObjectId, @Nullable String> problems,
            Function<ObjectId, @Nullable StartPump> pumps) {
        this.pumps = pumps;
        this.writer = writer;
        this.starts =
                new StartSearches(
                        id -> !writer.isEnded() && writer.metadata().pipeline(id) != null);
        this.problems = problems;
        this.waiters = new EndWaiters(writer);
    }

    /** Returns why the pipeline cannot be used here now, or null. */
    @Nullable Failure refusal(PipelineAt at) {
        PipelineView view =
                writer.isEnded() || at.getPipeline() < 1
                        ? null
                        : writer.view.pipeline(new ObjectId(at.getPipeline()));
        Failure unstarted =
                view != null || at.getPipeline() < 1
                        ? null
                        : starts.problem(writer.partition, new ObjectId(at.getPipeline()));
        if (unstarted != null) {
            // Workers keep trying after this code, so they go on when a damaged file is back.
            return unstarted.toBuilder().setCode(ErrorCode.UNAVAILABLE.number()).build();
        }
        return view != null && view.graph().revision() >= at.getRevision()
                ? null
                : Failures.of(
                        ErrorCode.UNAVAILABLE,
                        "the pipeline is starting on "
                                + writer.partition.place()
                                + ", or was deleted");
    }

    /** As {@link #refusal}, for workers and orders. A following pipeline takes neither. */
    @Nullable Failure workRefusal(PipelineAt at) {
        Failure refusal = refusal(at);
        SchemaObject.PipelineInfo info =
                refusal == null ? writer.metadata().pipeline(new ObjectId(at.getPipeline())) : null;
        if (info != null
                && info.mirror()
                && writer.partition.spec().mirror() instanceof MirrorSpec.Linked linked) {
            return Failures.builder(
                            ErrorCode.READ_ONLY_MIRROR,
                            "the pipeline "
                                    + info.name()
                                    + " follows the pipeline of "
                                    + linked.source())
                    .setAdvice(
                            "Use it in the source cluster, or take over with: hadron link promote "
                                    + linked.link())
                    .build();
        }
        return refusal;
    }

    private <T> void serve(
            PipelineAt at, Reply<T> reply, BiConsumer<ObjectId, PipelineView> action) {
        Failure refusal = refusal(at);
        if (refusal != null) {
            reply.fail(refusal);
            return;
        }
        ObjectId id = new ObjectId(at.getPipeline());
        if (!writer.change(
                () -> action.accept(id, Objects.requireNonNull(writer.view.pipeline(id))))) {
            reply.fail(PipelineTerm.lost(writer));
        }
    }

    private void afterCommit(Reply<?> reply, Runnable answer) {
        writer.hurry();
        writer.afterCommit(answer, () -> reply.fail(PipelineTerm.lost(writer)));
    }

    // ------------------------------------------------------------------ questions

    public void figures(PipelineAt at, Reply<PipelineFigures> reply) {
        PipelineView view =
                refusal(at) == null ? writer.view.pipeline(new ObjectId(at.getPipeline())) : null;
        if (view != null && PipelineBacklog.isBound(view, writer.partition)) {
            ReadRules reads = new ReadRules(writer.partition);
            reads.hiddenFrom(
                    view.head(), reads.deadlineAfter(TIER_PATIENCE_MS), _ -> figuresNow(at, reply));
        } else {
            figuresNow(at, reply);
        }
    }

    private void figuresNow(PipelineAt at, Reply<PipelineFigures> reply) {
        serve(
                at,
                reply,
                (id, view) -> {
                    PipelineFigures figures =
                            StrayFigures.withRecent(
                                    figures(id, view), writer.services.clock().wallMs());
                    afterCommit(reply, () -> reply.answer(figures));
                });
    }

    /** Returns the figures of all pipelines by name, including entries that are not committed. */
    public Map<String, PipelineFigures> sample() {
        Map<String, PipelineFigures> all = new TreeMap<>();
        for (ObjectId id : writer.isEnded() ? Set.<ObjectId>of() : writer.view.ids()) {
            PipelineView view = Objects.requireNonNull(writer.view.pipeline(id));
            all.put(view.name(), figures(id, view));
        }
        writer.queueFlush(); // the ends of back-offs may have made tasks due
        return all;
    }

    private PipelineFigures figures(ObjectId id, PipelineView view) {
        ReadablePartition partition = writer.partition;
        long now = writer.nowMs();
        writer.step(new PipelineInput.EndBackOffs(id, now));
        PipelineFigures.Builder figures = PipelineWire.figures(view, now);
        StartPump pump = pumps.apply(id);
        if (pump != null) {
            pump.untypedInput.addTo(figures, view);
        }
        return figures.setPartition(partition.place().index())
                .setLagIsBound(PipelineBacklog.isBound(view, partition))
                .setLag(PipelineBacklog.lag(view, partition))
                .setProblem(Objects.requireNonNullElse(problems.apply(id), ""))
                .build();
    }

    public void instances(InstancesRequest request, Reply<InstancesResponse> reply) {
        serve(
                request.getAt(),
                reply,
                (_, view) -> {
                    if (waiters.add(view, request, reply)) {
                        return;
                    }
                    InstancesResponse.Builder response = InstancesResponse.newBuilder();
                    InstanceAnswer answer = new InstanceAnswer(writer, response);
                    if (request.getExact()) {
                        answer.addWhole(view, request);
                    } else {
                        search(view, request, response).forEach(answer::addRow);
                    }
                    afterCommit(reply, () -> answer.send(reply));
                });
    }

    private static List<InstanceView> search(
            PipelineView view, InstancesRequest request, InstancesResponse.Builder response) {
        int limit = request.getLimit() < 1 ? MOST_ROWS : Math.min(request.getLimit(), MOST_ROWS);
        long keyHash =
                request.hasKey() ? Events.hash(request.getKey().toByteArray()) : InputEvent.NO_KEY;
        List<InstanceView> found = new ArrayList<>();
        long bytes = 0;
        long listBytes = 0;
        Iterator<Long> all =
                new InstanceFinder(
                                request.getParked(),
                                request.hasKey() ? OptionalLong.of(keyHash) : OptionalLong.empty(),
                                request.getState(),
                                request.getStage())
                        .offsets(
                                view,
                                request.hasDownFrom() ? request.getDownFrom() : request.getFrom(),
                                request.hasDownFrom());
        for (int scanned = 0; all.hasNext(); scanned++) {
            InstanceView instance = Objects.requireNonNull(view.instance(all.next()));
            if (found.size() == limit
                    || scanned == SCANNED_PER_REQUEST
                    || listBytes > LIST_BYTES_PER_REQUEST
                    || bytes > 4L * PipelineLimits.RECORD_BYTES) {
                response.setNext(instance.offset());
                break;
            }
            listBytes += instance.listBytes();
            if ((!request.hasKey() || instance.keyHash() == keyHash)
                    && !(request.getOpen() && instance.phase().isEnded())
                    && isInScope(instance, request)
                    && (request.getStage().isEmpty()
                            || instance.isAt(request.getStage(), request.getParked()))) {
                found.add(instance);
                bytes += Outlines.bytes(instance.root());
            }
        }
        return found;
    }

    private static boolean isInScope(InstanceView instance, InstancesRequest request) {
        long timeMs = instance.phase().isEnded() ? instance.timeMs() : instance.startedMs();
        return (request.getState().isEmpty() || request.getState().equals(instance.phase().name()))
                && timeMs >= request.getSinceMs()
                && (request.getUntilMs() == 0 || timeMs < request.getUntilMs());
    }

    // ------------------------------------------------------------------ orders

    /**
     * @param who the name of the operator's client, for the timeline
     */
    public void order(
            PipelineOrderRequest request, String who, Reply<PipelineOrderResponse> reply) {
        List<ReportedOutput> outputs =
                request.getRecordsList().stream()
                        .map(each -> new ReportedOutput(ByteBuffer.wrap(each.toByteArray()), null))
                        .toList();
        if (outputs.isEmpty() || !writer.view.hasSafeDefaults()) {
            give(request, outputs, who, reply);
            return;
        }
        int item = request.hasIndex() ? request.getIndex() : PipelineEntry.Ref.NO_ITEM;
        InstanceKeyReader keys =
                new InstanceKeyReader(
                        writer,
                        outputs,
                        all -> writer.shard.execute(() -> give(request, all, who, reply)));
        serve(
                request.getAt(),
                reply,
                (id, _) ->
                        keys.read(
                                List.of(request.getResult()),
                                _ ->
                                        writer.view.parked(
                                                id,
                                                request.getOffset(),
                                                request.getStage(),
                                                item)));
    }

    private void give(
            PipelineOrderRequest request,
            List<ReportedOutput> outputs,
            String who,
            Reply<PipelineOrderResponse> reply) {
        serve(
                request.getAt(),
                reply,
                (_, view) -> {
                    if (view.isFollowing() && !suitsCopy(request.getOrder(), view)) {
                        reply.fail(
                                Objects.requireNonNullElse(
                                        workRefusal(request.getAt()),
                                        Failures.of(
                                                ErrorCode.UNAVAILABLE,
                                                "the pipeline "
                                                        + view.name()
                                                        + " is being restored or promoted")));
                        return;
                    }
                    PipelineOrderResponse.Builder response = PipelineOrderResponse.newBuilder();
                    Failure refusal =
                            new InstanceOrder(writer, view, request, outputs, who, response).give();
                    afterCommit(
                            reply,
                            () -> {
                                if (refusal == null) {
                                    reply.answer(response.build());
                                } else {
                                    reply.fail(refusal);
                                }
                            });
                });
    }

    /** A resume waits for a takeover that is due, since that may pause the pipeline. */
    private boolean suitsCopy(PipelineOrder order, PipelineView view) {
        return order == PipelineOrder.ORDER_PAUSE
                || (order == PipelineOrder.ORDER_RESUME
                        && StateImports.follows(
                                writer.partition, writer.metadata().pipeline(view.pipeline.id)));
    }

    /** Returns the streams that an order would write to, by the revision of its instance. */
    public List<QualifiedName> targets(PipelineOrderRequest request) {
        PipelineView view =
                refusal(request.getAt()) == null
                        ? writer.view.pipeline(new ObjectId(request.getAt().getPipeline()))
                        : null;
        InstanceView instance;
        try {
            instance = view == null ? null : view.instance(request.getOffset());
        } catch (DamagedRowException _) {
            return List.of(); // the term has ended, so the order is refused
        }
        Set<String> given =
                request.getResult().getOutputsList().stream()
                        .map(TaskOutput::getName)
                        .collect(Collectors.toSet());
        return instance == null
                ? List.of()
                : instance.graph().spec().stages().stream()
                        .filter(stage -> stage.name().equals(request.getStage()))
                        .flatMap(stage -> stage.outputs().stream())
                        .filter(output -> given.contains(output.name()))
                        .flatMap(output -> Stream.ofNullable(output.stream()))
                        .toList();
    }
}
