package io.hadron.server.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.model.Kind;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.Failure;
import io.hadron.proto.wire.TxAck;
import io.hadron.proto.wire.TxBatch;
import io.hadron.proto.wire.TxRequest;
import io.hadron.server.api.access.Guard;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.access.Policy;
import io.hadron.server.api.access.Right;
import io.hadron.server.api.access.Target;
import io.hadron.server.session.RecordingFeed;
import java.util.List;
import org.junit.jupiter.api.Test;

class GuardTest {
    private static final long ORDERS = Shop.partition("orders", 0);
    private static final Needs PUBLISH = Needs.partition(Right.PUBLISH, ORDERS);

    private MetadataState state = Shop.STATE;
    private int searches;

    private Guard guard(Policy policy) {
        return new Guard(
                RecordingFeed.CALLER,
                policy,
                () -> {
                    searches++;
                    return state;
                },
                _ -> Needs.EVERY_CALLER);
    }

    @Test
    void onlyTheFirstBatchOfAPartitionPaysForASearch() {
        Guard guard = guard((_, _, _) -> true);
        Needs statements =
                new Needs.OfStatements(
                        TxRequest.newBuilder()
                                .addBatches(
                                        TxBatch.newBuilder().setGroup(Shop.partition("orders", 1)))
                                .addAcks(
                                        TxAck.newBuilder()
                                                .setGroup(ORDERS)
                                                .setConsumerGroupId(Shop.id(Kind.GROUP, "billing")))
                                .build());

        for (int i = 0; i < 100; i++) {
            assertThat(guard.refusal(PUBLISH.and(statements))).isNull();
        }

        assertThat(searches).as("two batches, and the stream and group of the ack").isEqualTo(4);
    }

    @Test
    void aRememberedAnswerCoversNoOtherRightOrPartition() {
        Target orders = new Target.Named(Kind.STREAM, "shop", "orders");
        Guard guard = guard((_, right, target) -> right == Right.PUBLISH && target.equals(orders));

        assertThat(guard.refusal(PUBLISH)).isNull();
        assertThat(guard.refusal(Needs.partition(Right.CONSUME, ORDERS))).isNotNull();
        for (long other :
                List.of(Shop.partition("stock", 0), ORDERS + 64, ORDERS + Long.MIN_VALUE)) {
            assertThat(guard.refusal(Needs.partition(Right.PUBLISH, other))).isNotNull();
        }
    }

    @Test
    void anUnknownIdIsNotRemembered() {
        Guard guard = guard((_, _, target) -> target instanceof Target.Unknown);
        state = MetadataState.genesis();
        assertThat(guard.refusal(PUBLISH)).isNull();

        state = Shop.STATE;
        assertThat(guard.refusal(PUBLISH)).isNotNull();
    }

    @Test
    void aHiddenPartitionAnswersLikeAnUnknownOne() {
        Guard guard = guard((_, _, _) -> false);
        Failure hidden = guard.refusal(PUBLISH);
        Failure visible = guard((_, right, _) -> right == Right.VIEW).refusal(PUBLISH);
        state = MetadataState.genesis();

        assertThat(hidden).isEqualTo(guard.refusal(PUBLISH));
        assertThat(visible).extracting(Failure::getCode).isEqualTo(ErrorCode.FORBIDDEN.number());
    }

    @Test
    void aCallerThatLosesAllRightsOnItsPartitionGetsAFinalAnswer() {
        Guard before = guard((_, _, _) -> true);
        assertThat(before.refusal(PUBLISH)).isNull();

        Guard after = before.with(before.caller(), (_, _, _) -> false);

        assertThat(after.refusal(PUBLISH))
                .extracting(Failure::getCode)
                .isEqualTo(ErrorCode.FORBIDDEN.number());
    }
}
