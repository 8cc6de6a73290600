package io.hadron.operations.group;

import static io.hadron.operations.LocalCall.BILLING;
import static io.hadron.operations.LocalCall.NAMES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.StartAt;
import io.hadron.client.admin.ObjectRef;
import io.hadron.operations.LocalCall;
import io.hadron.operations.OperationFailure;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class GroupOperationsTest {
    @AutoClose private final LocalCall call = LocalCall.start();

    @Test
    void anAckLowersTheLagAndASeekRestoresIt() {
        long first = call.order("a");
        call.order("b");
        try (NextMessage next = new NextMessage(call, BILLING)) {
            assertThat(next.settle(next.take(call.timeout()), new Verdict.Ack()))
                    .isEqualTo("default/orders/0/" + first + " is acked.");
        }
        assertThat(GroupOperations.describe(call, BILLING).json().figures().lag()).isEqualTo(1);
        var moved = GroupOperations.seek(call, BILLING, StartAt.first(), null, false);
        assertThat(moved.json().group().figures().lag()).isGreaterThan(1);
        assertThat(moved.shortfall()).isNull();
    }

    @Test
    void aGroupIsDeletedOnlyAfterTheConfirmation() {
        ObjectRef ref = NAMES.ref("Group", BILLING);
        Runnable refuse =
                () -> {
                    throw OperationFailure.failed("no", "");
                };
        assertThatThrownBy(() -> GroupOperations.delete(call, ref, false, false, refuse))
                .hasMessage("no");
        assertThat(GroupOperations.list(call, "default").json()).hasSize(1);
        GroupOperations.delete(call, ref, false, false, () -> {});
        assertThat(GroupOperations.list(call, "default").json()).isEmpty();
    }
}
