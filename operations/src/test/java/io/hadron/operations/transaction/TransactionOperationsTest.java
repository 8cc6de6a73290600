package io.hadron.operations.transaction;

import static io.hadron.operations.LocalCall.ORDERS;
import static io.hadron.operations.LocalCall.record;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.hadron.client.HadronException;
import io.hadron.operations.FailureKind;
import io.hadron.operations.LocalCall;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class TransactionOperationsTest {
    @AutoClose private final LocalCall call = LocalCall.start();

    @Test
    void aCommittedTransactionCannotBeAborted() {
        String id = call.client().inTransaction(tx -> tx.publish(ORDERS, record("a"))).id();
        var refusal =
                catchThrowableOfType(
                        HadronException.class, () -> TransactionOperations.abort(call, id));
        assertThat(FailureKind.of(refusal)).isEqualTo(FailureKind.CONFLICT);
        assertThat(TransactionOperations.outcome(call, id).outcome().name()).isEqualTo("COMMITTED");
    }
}
