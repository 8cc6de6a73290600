package io.hadron.operations.pipeline;

import io.hadron.client.HadronException;
import io.hadron.client.admin.InstanceFilter;
import io.hadron.client.admin.InstanceInfo;
import io.hadron.operations.Call;
import io.hadron.operations.Deadline;
import io.hadron.operations.OperationFailure;
import io.hadron.proto.ErrorCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Gatherers;

/** Looks through all instances of a pipeline, and keeps only a few of them in memory. */
record InstanceSearch(Call call, String pipeline) {
    private static final int PAGE = 200;
    private static final int ORDERS_AT_ONCE = 16;
    private static final int MOST_REASONS = 1_000;
    private static final Duration COUNTING = Duration.ofSeconds(5);
    private static final Comparator<InstanceInfo> OLDEST_FIRST =
            Comparator.comparing(InstanceInfo::started)
                    .thenComparingInt(info -> info.id().length())
                    .thenComparing(InstanceInfo::id);

    List<InstanceInfo> newest(InstanceQuery query, int limit) {
        TreeSet<InstanceInfo> found = new TreeSet<>(OLDEST_FIRST);
        call.admin()
                .pipelines()
                .visit(
                        pipeline,
                        query.upTo(query.reason() == null ? limit : PAGE),
                        query.scope(),
                        info -> {
                            if (query.matches(info)) {
                                found.add(info);
                            }
                            return found.size() <= limit || !info.equals(found.pollFirst());
                        });
        return List.copyOf(found.reversed());
    }

    /** An instance counts once for each of its parked stages. */
    ParkedReasons failures(String stage) {
        Deadline deadline = Deadline.after(COUNTING);
        Map<List<String>, ParkedReasons.Count> reasons = new LinkedHashMap<>();
        AtomicLong parked = new AtomicLong();
        AtomicBoolean complete = new AtomicBoolean(true);
        visitParked(
                stage,
                info -> {
                    parked.incrementAndGet();
                    for (String at : stage.isEmpty() ? Stages.parked(info) : List.of(stage)) {
                        String reason = Stages.reason(info, at);
                        reasons.merge(
                                List.of(at, reason),
                                new ParkedReasons.Count(at, reason, 1, List.of(info.id())),
                                ParkedReasons.Count::plus);
                    }
                    complete.set(!deadline.isOver() && reasons.size() < MOST_REASONS);
                    return complete.get();
                });
        return new ParkedReasons(
                parked.get(),
                complete.get(),
                reasons.values().stream()
                        .sorted(Comparator.comparingLong(row -> -row.count()))
                        .toList());
    }

    /** Gives an order to every match, and returns the number for which it returned true. */
    long change(InstanceChoice.ParkedFor chosen, Predicate<String> order) {
        if (chosen.reason().isEmpty()) {
            // Hidden reasons are empty too, so this would match instances of any reason.
            throw OperationFailure.usage(
                    "the reason is empty",
                    "name the instances, or leave out --reason to choose all parked ones");
        }
        List<String> ids = new ArrayList<>();
        AtomicLong changed = new AtomicLong();
        visitParked(
                chosen.stage(),
                info -> {
                    if (Stages.hasReason(info, chosen.stage(), chosen.reason())) {
                        ids.add(info.id());
                    }
                    if (ids.size() == PAGE) {
                        changed.addAndGet(orderAll(ids, order));
                        ids.clear();
                    }
                    return true;
                });
        return changed.get() + orderAll(ids, order);
    }

    private static long orderAll(List<String> ids, Predicate<String> order) {
        return ids.stream()
                .gather(Gatherers.mapConcurrent(ORDERS_AT_ONCE, id -> orderOne(id, order)))
                .filter(done -> done)
                .count();
    }

    private static boolean orderOne(String id, Predicate<String> order) {
        try {
            return order.test(id);
        } catch (HadronException e) {
            if (e.code() != ErrorCode.UNKNOWN_INSTANCE && e.code() != ErrorCode.INSTANCE_STATE) {
                throw e;
            }
            return false; // it has ended meanwhile, or can only be cancelled
        }
    }

    private void visitParked(String stage, Predicate<InstanceInfo> visitor) {
        call.admin()
                .pipelines()
                .visit(pipeline, new InstanceFilter(true, false, stage, null, PAGE), visitor);
    }
}
