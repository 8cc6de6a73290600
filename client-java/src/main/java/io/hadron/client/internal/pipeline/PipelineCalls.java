package io.hadron.client.internal.pipeline;

import com.google.protobuf.ByteString;
import io.hadron.client.HadronException;
import io.hadron.client.StageOutcome;
import io.hadron.client.admin.Change;
import io.hadron.client.admin.FoundInstances;
import io.hadron.client.admin.InstanceDetails;
import io.hadron.client.admin.InstanceFilter;
import io.hadron.client.admin.InstanceInfo;
import io.hadron.client.admin.InstanceOverview;
import io.hadron.client.admin.InstanceRecord;
import io.hadron.client.admin.InstanceScope;
import io.hadron.client.admin.PipelineAdmin;
import io.hadron.client.admin.PipelineHealth;
import io.hadron.client.admin.PipelineInfo;
import io.hadron.client.admin.PipelineOverview;
import io.hadron.client.admin.Retried;
import io.hadron.client.internal.cluster.Calls;
import io.hadron.client.internal.cluster.Lane;
import io.hadron.client.internal.cluster.StreamName;
import io.hadron.client.internal.net.Failures;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.InstancesRequest;
import io.hadron.proto.wire.InstancesResponse;
import io.hadron.proto.wire.PipelineAt;
import io.hadron.proto.wire.PipelineFigures;
import io.hadron.proto.wire.PipelineFindRequest;
import io.hadron.proto.wire.PipelineFindResponse;
import io.hadron.proto.wire.PipelineHead;
import io.hadron.proto.wire.PipelineOrder;
import io.hadron.proto.wire.PipelineOrderRequest;
import io.hadron.proto.wire.PipelineOrderResponse;
import io.hadron.proto.wire.StreamInfo;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The administration of pipelines. Each partition's leader answers for its own instances. */
public final class PipelineCalls implements PipelineAdmin {

    /** A partition that has not answered by then is left out of the figures. */
    private static final Duration PATIENCE = Duration.ofSeconds(3);

    private static final Duration APPLY_PATIENCE = Duration.ofSeconds(5);
    private static final int SHOWN_KEY_BYTES = 256;

    private final Lane lane;
    private final PipelineLeaders leaders;

    public PipelineCalls(Lane lane) {
        this.lane = lane;
        this.leaders = new PipelineLeaders(lane);
    }

    /** Runs on the event loop. */
    static CompletableFuture<PipelineHead> find(Lane lane, StreamName pipeline) {
        PipelineFindRequest request =
                PipelineFindRequest.newBuilder()
                        .setNamespace(pipeline.namespace())
                        .setName(pipeline.name())
                        .build();
        return lane.call(Method.PIPELINE_FIND, request, PipelineFindResponse.parser())
                .thenApply(found -> noted(lane, found.getPipelines(0)));
    }

    static PipelineAt at(PipelineHead pipeline, long group) {
        return PipelineAt.newBuilder()
                .setGroup(group)
                .setPipeline(pipeline.getId())
                .setRevision(pipeline.getRevision())
                .build();
    }

    private PipelineHead head(String pipeline) {
        StreamName name = StreamName.parse(pipeline);
        return leaders.await(() -> find(lane, name));
    }

    /**
     * Waits until the leaders follow the changed pipelines, so that an event that is published next
     * finds the new revision.
     */
    public void awaitLeaders(List<Change> changes) {
        for (Change change : changes) {
            if (change.object().kind().equals("Pipeline") && !change.action().equals("delete")) {
                String name = change.object().namespace() + "/" + change.object().name();
                try {
                    Set<Integer> late =
                            overview(head(name), APPLY_PATIENCE).info().unanswered().keySet();
                    if (!late.isEmpty()) {
                        lane.notices()
                                .tell(
                                        "the pipeline "
                                                + name
                                                + " is applied, but the partitions "
                                                + late
                                                + " of its input do not follow it yet");
                    }
                } catch (HadronException e) {
                    lane.notices()
                            .tell(
                                    "the pipeline "
                                            + name
                                            + " is applied, but its partitions cannot be asked: "
                                            + e.getMessage());
                }
            }
        }
    }

    // ------------------------------------------------------------------ questions

    @Override
    public List<PipelineInfo> list(String namespace) {
        return health(namespace).stream().map(PipelineHealth::info).toList();
    }

    @Override
    public List<PipelineHealth> health(String namespace) {
        return overviews(namespace).stream().map(PipelineOverview::health).toList();
    }

    @Override
    public List<PipelineOverview> overviews(String namespace) {
        PipelineFindRequest request =
                PipelineFindRequest.newBuilder().setNamespace(namespace).build();
        return leaders.await(() -> findAll(request)).stream()
                .sorted(Comparator.comparing(PipelineHead::getName))
                .map(pipeline -> overview(pipeline, PATIENCE))
                .toList();
    }

    private CompletableFuture<List<PipelineHead>> findAll(PipelineFindRequest request) {
        return lane.call(Method.PIPELINE_FIND, request, PipelineFindResponse.parser())
                .thenApply(PipelineFindResponse::getPipelinesList)
                .thenApply(all -> all.stream().map(head -> noted(lane, head)).toList());
    }

    @Override
    public PipelineInfo describe(String pipeline) {
        return overview(pipeline).info();
    }

    @Override
    public PipelineOverview overview(String pipeline) {
        return overview(head(pipeline), PATIENCE);
    }

    private PipelineOverview overview(PipelineHead pipeline, Duration patience) {
        List<PipelineFigures> parts = new ArrayList<>();
        Map<Integer, String> unanswered = new TreeMap<>();
        leaders.eachPartition(
                pipeline,
                partition ->
                        leaders.figures(pipeline, partition, patience)
                                .handle((figures, failure) ->
                                        failure == null
                                                ? parts.add(figures)
                                                : unanswered.put(
                                                        partition,
                                                        Calls.errorOf(failure).fault().message())));
        return PipelinesFromWire.overview(pipeline, parts, unanswered);
    }

    @Override
    public List<InstanceInfo> instances(String name, InstanceFilter filter) {
        return instances(name, filter, InstanceScope.ANY);
    }

    @Override
    public List<InstanceInfo> instances(String name, InstanceFilter filter, InstanceScope scope) {
        PipelineHead pipeline = head(name);
        InstancesRequest.Builder request = search(filter, scope);
        List<InstanceInfo> found = new ArrayList<>();
        for (int partition = 0; partition < pipeline.getPartitions(); partition++) {
            request.setFrom(0);
            for (boolean more = true; more && found.size() < filter.limit(); ) {
                InstancesResponse page =
                        instances(
                                pipeline,
                                partition,
                                request.setLimit(filter.limit() - found.size()).build());
                within(scope, partition, page).forEach(found::add);
                more = page.hasNext();
                request.setFrom(page.getNext());
            }
        }
        return List.copyOf(found);
    }

    @Override
    public void visit(String name, InstanceFilter filter, Predicate<InstanceInfo> visitor) {
        visit(name, filter, InstanceScope.ANY, visitor);
    }

    @Override
    public void visit(
            String name,
            InstanceFilter filter,
            InstanceScope scope,
            Predicate<InstanceInfo> visitor) {
        PipelineHead pipeline = head(name);
        for (int partition = 0; partition < pipeline.getPartitions(); partition++) {
            InstancesRequest.Builder request = search(filter, scope).setDownFrom(Long.MAX_VALUE);
            for (boolean more = true; more; ) {
                InstancesResponse page = instances(pipeline, partition, request.build());
                more = within(scope, partition, page).allMatch(visitor);
                more &= page.hasNext();
                request.setDownFrom(page.getNext()).setFrom(page.getNext());
            }
        }
    }

    @Override
    public FoundInstances find(String namespace, InstanceFilter filter) {
        if (filter.key() == null || filter.limit() < 1) {
            throw new IllegalArgumentException("the filter needs a key, and a limit of at least 1");
        }
        PipelineFindRequest request =
                PipelineFindRequest.newBuilder().setNamespace(namespace).build();
        KeySearch search =
                new KeySearch(
                        leaders::instances,
                        search(filter, InstanceScope.ANY).build(),
                        () -> findAll(request));
        return leaders.await(search::start);
    }

    /** Older nodes ignore the scope of a request. */
    private static Stream<InstanceInfo> within(
            InstanceScope scope, int partition, InstancesResponse page) {
        return PipelinesFromWire.instances(partition, page).stream().filter(scope::includes);
    }

    private static InstancesRequest.Builder search(InstanceFilter filter, InstanceScope scope) {
        InstancesRequest.Builder request =
                InstancesRequest.newBuilder()
                        .setParked(filter.parked())
                        .setOpen(filter.open())
                        .setStage(filter.stage())
                        .setState(scope.state())
                        .setSinceMs(scope.since() == null ? 0 : scope.since().toEpochMilli())
                        .setUntilMs(
                                scope.until() == null
                                        ? 0
                                        : scope.until().plusNanos(999_999).toEpochMilli())
                        .setLimit(filter.limit());
        return filter.key() == null
                ? request
                : request.setKey(ByteString.copyFromUtf8(filter.key()));
    }

    private InstancesResponse instances(
            PipelineHead pipeline, int partition, InstancesRequest request) {
        return leaders.await(() -> leaders.instances(pipeline, partition, request));
    }

    @Override
    public InstanceInfo instance(String pipeline, String id) {
        return details(pipeline, id).info();
    }

    @Override
    public InstanceDetails details(String pipeline, String id) {
        return overview(pipeline, id).details();
    }

    @Override
    public InstanceOverview overview(String pipeline, String id) {
        return one(head(pipeline), id).overview();
    }

    @Override
    public List<InstanceRecord> values(String pipeline, String id) {
        return one(head(pipeline), id).values();
    }

    @Override
    public Optional<InstanceInfo> awaitEnd(
            String pipeline, String id, Duration time, Predicate<InstanceInfo> enough) {
        return one(head(pipeline), id).awaitEnd(time, enough, false).map(AwaitedInstance::info);
    }

    public Optional<AwaitedInstance> awaitOutputs(
            String pipeline, String id, Duration time, Predicate<InstanceInfo> enough) {
        return one(head(pipeline), id).awaitEnd(time, enough, true);
    }

    private InstanceCalls one(PipelineHead pipeline, String id) {
        return new InstanceCalls(lane, leaders, pipeline, InstanceName.parse(pipeline, id));
    }

    // ------------------------------------------------------------------ orders

    @Override
    public boolean retry(String pipeline, String id) {
        return order(head(pipeline), id, request(PipelineOrder.ORDER_RETRY)).getChanged() > 0;
    }

    @Override
    public boolean retryLatest(String pipeline, String id) {
        return order(head(pipeline), id, request(PipelineOrder.ORDER_RETRY_LATEST)).getChanged()
                > 0;
    }

    @Override
    public void cancel(String pipeline, String id) {
        order(head(pipeline), id, cancellation(true));
    }

    @Override
    public void abandon(String pipeline, String id) {
        order(head(pipeline), id, cancellation(false));
    }

    /** Both forms mean the same at every feature level, unlike a bare {@code ORDER_CANCEL}. */
    private static PipelineOrderRequest.Builder cancellation(boolean compensate) {
        return compensate
                ? request(PipelineOrder.ORDER_COMPENSATE)
                : request(PipelineOrder.ORDER_CANCEL).setAbandon(true);
    }

    @Override
    public List<String> cancelKey(String name, String key, boolean compensate) {
        PipelineHead pipeline = head(name);
        PipelineOrderRequest.Builder order = cancellation(compensate);
        List<String> cancelled = new ArrayList<>();
        // The newest come first, so no instance that waits behind its key begins meanwhile.
        visit(
                name,
                new InstanceFilter(false, true, "", Objects.requireNonNull(key), 0),
                info -> {
                    if (hasKey(info, key)
                            && one(pipeline, info.id()).orderUnlessEnded(order.clone())) {
                        cancelled.add(info.id());
                    }
                    return true;
                });
        return List.copyOf(cancelled);
    }

    /** Nodes compare only hashes. They cut a long key, possibly within a character. */
    private static boolean hasKey(InstanceInfo info, String key) {
        String shown = info.event().key();
        return shown == null
                || shown.equals(key)
                || (shown.getBytes(StandardCharsets.UTF_8).length >= SHOWN_KEY_BYTES
                        && key.startsWith(shown.substring(0, shown.length() - 1)));
    }

    @Override
    public boolean resolve(String pipeline, String id, String stage, StageOutcome outcome) {
        return one(head(pipeline), id).resolve(stage, -1, outcome);
    }

    @Override
    public boolean resolve(
            String pipeline, String id, String stage, int index, StageOutcome outcome) {
        if (index < 0) {
            throw new IllegalArgumentException("index is negative: " + index);
        }
        return one(head(pipeline), id).resolve(stage, index, outcome);
    }

    @Override
    public void redrive(String pipeline, String id) {
        one(head(pipeline), id).redrive();
    }

    @Override
    public String rerun(String name, String id, String fromStage) {
        return rerun(PipelineOrder.ORDER_RERUN, name, id, fromStage);
    }

    @Override
    public String rerunLatest(String name, String id, String fromStage) {
        return rerun(PipelineOrder.ORDER_RERUN_LATEST, name, id, fromStage);
    }

    private String rerun(PipelineOrder order, String name, String id, String fromStage) {
        PipelineHead pipeline = head(name);
        InstanceInfo before = one(pipeline, id).overview().details().info();
        order(pipeline, id, request(order).setStage(fromStage).setRun(before.run()));
        return before.id() + "#" + (before.run() + 1);
    }

    @Override
    public long retryParked(String pipeline, String stage) {
        return orderParked(request(PipelineOrder.ORDER_RETRY), pipeline, stage).getChanged();
    }

    @Override
    public Retried retryParkedLatest(String pipeline, String stage) {
        PipelineOrderResponse sum =
                orderParked(request(PipelineOrder.ORDER_RETRY_LATEST), pipeline, stage);
        return new Retried(sum.getChanged(), sum.getUnfit(), sum.getUnfitReason());
    }

    @Override
    public long cancelParked(String pipeline, String stage) {
        return orderParked(cancellation(true), pipeline, stage).getChanged();
    }

    @Override
    public long abandonParked(String pipeline, String stage) {
        return orderParked(cancellation(false), pipeline, stage).getChanged();
    }

    private PipelineOrderResponse orderParked(
            PipelineOrderRequest.Builder order, String pipeline, String stage) {
        return orderAll(pipeline, order.setAllParked(true).setStage(stage));
    }

    @Override
    public void pause(String pipeline) {
        orderAll(pipeline, request(PipelineOrder.ORDER_PAUSE));
        // Workers begin a fresh task without asking. The rest of the wait covers its way to them.
        Calls.await(
                new CompletableFuture<Boolean>()
                        .completeOnTimeout(true, 2 * ReceivedTask.SURE_MS, TimeUnit.MILLISECONDS));
    }

    @Override
    public void resume(String pipeline) {
        orderAll(pipeline, request(PipelineOrder.ORDER_RESUME));
    }

    private static PipelineOrderRequest.Builder request(PipelineOrder order) {
        return PipelineOrderRequest.newBuilder().setOrder(order);
    }

    private PipelineOrderResponse order(
            PipelineHead pipeline, String id, PipelineOrderRequest.Builder request) {
        return one(pipeline, id).order(request);
    }

    private PipelineOrderResponse orderAll(String name, PipelineOrderRequest.Builder request) {
        PipelineHead pipeline = head(name);
        String stage = request.getStage();
        if (!stage.isEmpty()
                && !pipeline.getStagesList().contains(stage)
                && overview(pipeline, PATIENCE).info().stages().stream()
                        .noneMatch(known -> known.name().equals(stage))) {
            throw Failures.of(
                    ErrorCode.UNKNOWN_STAGE,
                    pipeline.getName()
                            + " has no stage "
                            + stage
                            + "; it has "
                            + String.join(", ", pipeline.getStagesList()));
        }
        return leaders.orderAll(pipeline, request.build());
    }

    /** Refreshes the cached input if it lacks partitions that were added. */
    private static PipelineHead noted(Lane lane, PipelineHead pipeline) {
        StreamName input = StreamName.parse(pipeline.getInput());
        StreamInfo known = lane.known(input);
        if (known != null && known.getPartitionsCount() < pipeline.getPartitions()) {
            lane.doubt(input);
        }
        return pipeline;
    }
}
