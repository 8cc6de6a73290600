package io.hadron.client.internal.pipeline;

import io.hadron.client.HadronException;
import io.hadron.client.admin.FoundInstances;
import io.hadron.client.admin.FoundInstances.Match;
import io.hadron.client.admin.InstanceInfo;
import io.hadron.client.internal.cluster.Calls;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.InstancesRequest;
import io.hadron.proto.wire.InstancesResponse;
import io.hadron.proto.wire.PipelineHead;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * One search for a key over several pipelines. Every partition is asked, because a publisher may
 * choose the partition, and added partitions move keys. Runs on the event loop.
 */
final class KeySearch {
    private static final Comparator<Match> NEWEST_FIRST =
            Comparator.comparing((Match match) -> match.instance().started())
                    .reversed()
                    .thenComparing(Match::pipeline);

    private final Leaders leaders;
    private final InstancesRequest request;
    private final Supplier<CompletableFuture<List<PipelineHead>>> pipelines;
    private final Queue<Page> pages = new ArrayDeque<>();
    private final List<Match> matches = new ArrayList<>();
    private final Map<String, String> forbidden = new TreeMap<>();
    private final CompletableFuture<FoundInstances> result = new CompletableFuture<>();
    private int unanswered;
    private boolean more;

    interface Leaders {
        CompletableFuture<InstancesResponse> instances(
                PipelineHead pipeline, int partition, InstancesRequest request);
    }

    /**
     * A request that is still to be sent.
     *
     * @param found the matches in the earlier pages of the partition
     */
    private record Page(
            PipelineHead pipeline, int partition, InstancesRequest request, int found) {}

    KeySearch(
            Leaders leaders,
            InstancesRequest request,
            Supplier<CompletableFuture<List<PipelineHead>>> pipelines) {
        this.leaders = leaders;
        this.request = request.toBuilder().setDownFrom(Long.MAX_VALUE).build();
        this.pipelines = pipelines;
    }

    CompletableFuture<FoundInstances> start() {
        return pipelines
                .get()
                .thenCompose(all -> {
                    for (PipelineHead pipeline : all) {
                        for (int partition = 0; partition < pipeline.getPartitions(); partition++) {
                            pages.add(new Page(pipeline, partition, request, 0));
                        }
                    }
                    ask();
                    return result;
                });
    }

    private void ask() {
        while (!result.isDone() && unanswered < PipelineLeaders.AT_ONCE && !pages.isEmpty()) {
            Page page = pages.remove();
            unanswered++;
            leaders.instances(page.pipeline, page.partition, page.request)
                    .thenAccept(answer -> collect(page, answer))
                    .exceptionallyCompose(failure -> failed(page.pipeline, Calls.errorOf(failure)))
                    .whenComplete((done, failure) -> {
                        if (failure != null) {
                            result.completeExceptionally(failure);
                        }
                        unanswered--;
                        ask();
                    });
        }
        if (unanswered == 0) {
            result.complete(new FoundInstances(matches, more, forbidden));
        }
    }

    private void collect(Page page, InstancesResponse answer) {
        for (InstanceInfo instance : PipelinesFromWire.instances(page.partition, answer)) {
            matches.add(new Match(page.pipeline.getName(), instance));
        }
        matches.sort(NEWEST_FIRST);
        if (matches.size() > request.getLimit()) {
            matches.subList(request.getLimit(), matches.size()).clear();
            more = true;
        }
        int found = page.found + answer.getInstancesCount();
        // Only a match beyond the limit shows that there are more.
        if (answer.hasNext() && found <= request.getLimit()) {
            InstancesRequest next =
                    request.toBuilder()
                            .setDownFrom(answer.getNext())
                            .setFrom(answer.getNext())
                            .build();
            pages.add(new Page(page.pipeline, page.partition, next, found));
        }
    }

    /**
     * Fails the search, unless the caller lacks the right or the pipeline was deleted meanwhile.
     */
    private CompletableFuture<Void> failed(PipelineHead pipeline, HadronException error) {
        pages.removeIf(page -> page.pipeline.getId() == pipeline.getId());
        if (error.code() == ErrorCode.FORBIDDEN) {
            forbidden.put(pipeline.getName(), error.fault().message());
            return CompletableFuture.completedFuture(null);
        }
        return pipelines
                .get()
                .thenAccept(all -> {
                    if (all.stream().anyMatch(other -> other.getId() == pipeline.getId())) {
                        throw HadronException.of(
                                error.fault()
                                        .during("searching the pipeline " + pipeline.getName()));
                    }
                });
    }
}
