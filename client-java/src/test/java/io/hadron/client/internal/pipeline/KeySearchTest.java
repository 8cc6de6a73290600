package io.hadron.client.internal.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.Fault;
import io.hadron.client.HadronException;
import io.hadron.client.admin.FoundInstances;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.InstanceRow;
import io.hadron.proto.wire.InstancesRequest;
import io.hadron.proto.wire.InstancesResponse;
import io.hadron.proto.wire.PipelineHead;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class KeySearchTest {
    private record Call(InstancesRequest request, CompletableFuture<InstancesResponse> answer) {}

    private final List<PipelineHead> pipelines = new ArrayList<>();
    private final Queue<Call> calls = new ArrayDeque<>();

    @Test
    void asksManyPartitionsAtOnceButNotAll() {
        var found = search(10, 100, 100);
        assertThat(calls).hasSize(PipelineLeaders.AT_ONCE);
        for (int i = 0; i < 200; i++) {
            assertThat(found).isNotDone();
            answer(page());
        }
        assertThat(found).isCompletedWithValueMatching(FoundInstances::isComplete);
    }

    @Test
    void keepsTheNewestAndSaysThatThereAreMore() {
        var found = search(2, 1, 1);
        answer(page().setNext(70));
        answer(page(5, 1));
        assertThat(calls.element().request.getDownFrom()).isEqualTo(70);
        answer(page(9));
        assertThat(found).isCompletedWithValueMatching(FoundInstances::more);
        assertThat(found.join().matches())
                .extracting(match -> match.pipeline() + " " + match.instance().id())
                .containsExactly("n/p0 0/9", "n/p1 0/5");
    }

    @Test
    void aFullPageMayBeAll() {
        var found = search(1, 1);
        answer(page(5).setNext(4));
        answer(page());
        assertThat(found).isCompletedWithValueMatching(FoundInstances::isComplete);
    }

    @Test
    void aSilentPartitionFailsTheSearch() {
        var found = search(10, 1, 1);
        answer(page(5));
        refuse(ErrorCode.UNAVAILABLE);
        assertThatThrownBy(() -> found.getNow(null)).hasMessageContaining("n/p1");
    }

    @Test
    void namesAForbiddenPipelineAndPassesADeletedOne() {
        var found = search(10, 1, 1, 1);
        refuse(ErrorCode.FORBIDDEN);
        pipelines.remove(1);
        refuse(ErrorCode.UNAVAILABLE);
        answer(page(5));
        assertThat(found).isCompletedWithValueMatching(result -> !result.isComplete());
        assertThat(found.join().forbidden()).containsOnlyKeys("n/p0");
        assertThat(found.join().matches()).hasSize(1);
    }

    private CompletableFuture<FoundInstances> search(int limit, int... partitions) {
        for (int i = 0; i < partitions.length; i++) {
            pipelines.add(
                    PipelineHead.newBuilder()
                            .setId(i)
                            .setName("n/p" + i)
                            .setPartitions(partitions[i])
                            .build());
        }
        KeySearch.Leaders leaders =
                (pipeline, partition, request) -> {
                    Call call = new Call(request, new CompletableFuture<>());
                    calls.add(call);
                    return call.answer;
                };
        InstancesRequest request = InstancesRequest.newBuilder().setLimit(limit).build();
        return new KeySearch(leaders, request, () -> CompletableFuture.completedFuture(pipelines))
                .start();
    }

    private static InstancesResponse.Builder page(long... offsets) {
        InstancesResponse.Builder page = InstancesResponse.newBuilder();
        for (long offset : offsets) {
            page.addInstances(InstanceRow.newBuilder().setOffset(offset).setStartedMs(offset));
        }
        return page;
    }

    private void answer(InstancesResponse.Builder page) {
        calls.remove().answer.complete(page.build());
    }

    private void refuse(ErrorCode code) {
        calls.remove().answer.completeExceptionally(HadronException.of(Fault.of(code, "no")));
    }
}
