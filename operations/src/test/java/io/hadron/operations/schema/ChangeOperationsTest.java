package io.hadron.operations.schema;

import static io.hadron.operations.LocalCall.NAMES;
import static io.hadron.operations.LocalCall.ORDERS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.hadron.client.admin.ChangeSet;
import io.hadron.client.admin.LeftoverPolicy;
import io.hadron.client.admin.ObjectRef;
import io.hadron.operations.FailureKind;
import io.hadron.operations.LocalCall;
import io.hadron.operations.OperationFailure;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class ChangeOperationsTest {
    @AutoClose private final LocalCall call = LocalCall.start();

    @Test
    void listedDocumentsPlanNoChange() {
        String documents =
                ObjectOperations.documents(ObjectOperations.list(call, "Stream", "default"));
        var plan =
                ChangeOperations.plan(call, ChangeSet.of("all", documents), LeftoverPolicy.REFUSE);
        assertThat(plan.json().summary().none()).isEqualTo(2);
        assertThat(plan.shortfall()).isNull();
    }

    @Test
    void aPlanAnswersWithItsProblems() {
        var plan =
                ChangeOperations.plan(
                        call,
                        ChangeSet.of("g", "kind: Group\nmetadata: {name: g}\nspec: {stream: gone}"),
                        LeftoverPolicy.REFUSE);
        assertThat(plan.json().problems()).hasSize(1);
        assertThat(plan.failure()).hasMessage("1 problem: apply would refuse this");
    }

    @Test
    void anExistingStreamIsNotChanged() {
        NewStream wider =
                new NewStream(NAMES.ref("Stream", ORDERS), 2, null, null, null, false, null, null);
        var failure =
                catchThrowableOfType(
                        OperationFailure.class,
                        () -> ChangeOperations.createStream(call, wider, false));
        assertThat(failure.kind()).isEqualTo(FailureKind.CONFLICT);
    }

    @Test
    void aMissingObjectPreventsAllDeletions() {
        List<ObjectRef> refs = NAMES.list(List.of("group", "billing", "other"));
        assertThatThrownBy(() -> ChangeOperations.delete(call, refs, true, false, false))
                .hasMessageEndingWith("nothing was deleted");
        assertThat(ChangeOperations.delete(call, refs, true, false, true).json().summary().delete())
                .isEqualTo(1);
    }
}
