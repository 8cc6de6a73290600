package io.hadron.control.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.session.Reply;
import io.hadron.proto.wire.InstancesRequest;
import io.hadron.proto.wire.InstancesResponse;
import io.hadron.proto.wire.PipelineAt;
import io.hadron.proto.wire.PipelineOrder;
import io.hadron.proto.wire.PipelineOrderRequest;
import io.hadron.proto.wire.PipelineOrderResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class EndWaitersTest {
    private final ThreePartitions nodes = new ThreePartitions("stages: [{name: a}]", 64 << 20);

    private long offset;

    @BeforeEach
    void startAnInstance() {
        offset = nodes.ends(0)[0];
        nodes.produce(0, "order", 0, 1);
        nodes.until(() -> nodes.figures(0).getOpen() == 1);
    }

    @AfterEach
    void close() throws InterruptedException {
        nodes.close();
    }

    private static <T> Reply<T> into(CompletableFuture<T> answer) {
        return Reply.of(
                answer::complete,
                failure ->
                        answer.completeExceptionally(
                                new IllegalStateException(failure.getMessage())));
    }

    private InstancesRequest await(PipelineAt at, int waitMs) {
        return InstancesRequest.newBuilder()
                .setAt(at)
                .setFrom(offset)
                .setExact(true)
                .setWaitMs(waitMs)
                .setOutputs(true)
                .build();
    }

    @Test
    void theAnswerFollowsTheCommitOfTheEnd() {
        var end = new CompletableFuture<InstancesResponse>();
        var cancelled = new CompletableFuture<PipelineOrderResponse>();
        nodes.call(
                0,
                (leader, at) -> {
                    leader.instances(await(at, 1_000), into(end));
                    leader.order(
                            PipelineOrderRequest.newBuilder()
                                    .setAt(at)
                                    .setOffset(offset)
                                    .setOrder(PipelineOrder.ORDER_CANCEL)
                                    .build(),
                            "me",
                            into(cancelled));
                });
        CompletableFuture<Boolean> afterCommit = end.thenApply(_ -> cancelled.isDone());
        nodes.until(cancelled::isDone);
        var later = new CompletableFuture<InstancesResponse>();
        nodes.call(0, (leader, at) -> leader.instances(await(at, 0), into(later)));
        nodes.until(later::isDone);

        assertThat(afterCommit).isCompletedWithValue(true);
        assertThat(end.join().getInstances(0).getPhase()).isEqualTo("CANCELLED");
        assertThat(end.join().getOutputs()).isTrue();
    }

    @Test
    void requestsBeyondTheBoundDoNotWaitAndTheOthersEndWithTheirTime() {
        List<CompletableFuture<InstancesResponse>> answers =
                Stream.generate(CompletableFuture<InstancesResponse>::new).limit(300).toList();
        nodes.call(
                0,
                (leader, at) ->
                        answers.forEach(answer -> leader.instances(await(at, 10), into(answer))));
        nodes.until(() -> answers.stream().allMatch(CompletableFuture::isDone));

        assertThat(answers).filteredOn(answer -> answer.join().getWaited()).hasSize(256);
        assertThat(answers)
                .allMatch(answer -> answer.join().getInstances(0).getPhase().equals("RUNNING"));
    }

    @Test
    void theEndOfATermLeavesNoRequestUnanswered() {
        var answer = new CompletableFuture<InstancesResponse>();
        nodes.call(0, (leader, at) -> leader.instances(await(at, 1_000), into(answer)));
        nodes.endTerm(0);

        assertThat(answer).isDone();
    }
}
