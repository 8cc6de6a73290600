package io.hadron.operations;

import static io.hadron.operations.LocalCall.NAMES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.hadron.client.Fault;
import io.hadron.client.HadronException;
import io.hadron.client.admin.ChangeSet;
import io.hadron.proto.ErrorCode;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class ErrorDetailsTest {
    @AutoClose private final LocalCall call = LocalCall.start();

    @Test
    void aWrongArgumentHasItsKindAsCode() {
        assertThat(Json.compact(ErrorDetails.of(OperationFailure.usage("wrong", "mend it"))))
                .isEqualTo(
                        """
                        {"code":"USAGE","message":"wrong","advice":"mend it","outcome":"DEFINITE","problems":[]}\
                        """);
    }

    @Test
    void problemsOfDocumentsKeepTheirLines() {
        ChangeSet changes =
                ChangeSet.of("a.yaml", "kind: Stream\nmetadata: {name: a}\nspec: {partitons: 1}\n");
        ErrorDetails error =
                ErrorDetails.of(
                        catchThrowableOfType(
                                HadronException.class, () -> call.admin().apply(changes)));
        assertThat(error.code()).isEqualTo("INVALID_DDL");
        assertThat(error.problems().getFirst().line()).isEqualTo(3);
    }

    @Test
    void aSuggestionKeepsTheCodeOfTheNode() {
        var missing =
                catchThrowableOfType(
                        HadronException.NotFound.class, () -> call.admin().group("biling"));
        ErrorDetails error =
                ErrorDetails.of(
                        Suggestions.explain(call, missing, List.of(NAMES.ref("Group", "biling"))));
        assertThat(error.code()).isEqualTo("UNKNOWN_GROUP");
        assertThat(error.advice()).startsWith("Did you mean billing?");
    }

    /** A caller who took it for definite would publish the record twice. */
    @Test
    void anUnknownOutcomeSurvivesAddedAdvice() {
        Fault lost =
                new Fault(
                        ErrorCode.TIMEOUT,
                        HadronException.Outcome.UNKNOWN,
                        "late",
                        "",
                        Duration.ZERO,
                        -1,
                        List.of(),
                        null);
        var first =
                new OperationFailure(
                        FailureKind.UNAVAILABLE, "record 1", "", HadronException.of(lost));
        var advised = new OperationFailure(first.kind(), first.text(), "continue", first);
        assertThat(ErrorDetails.of(advised).outcome()).isEqualTo(HadronException.Outcome.UNKNOWN);
    }
}
