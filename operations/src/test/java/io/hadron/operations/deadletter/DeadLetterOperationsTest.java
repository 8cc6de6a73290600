package io.hadron.operations.deadletter;

import static io.hadron.operations.LocalCall.BILLING;
import static io.hadron.operations.LocalCall.NAMES;
import static io.hadron.operations.LocalCall.ORDERS;
import static io.hadron.operations.LocalCall.valuesOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Message;
import io.hadron.operations.FailureKind;
import io.hadron.operations.LocalCall;
import io.hadron.operations.data.Peek;
import io.hadron.operations.group.NextMessage;
import io.hadron.operations.group.Verdict;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class DeadLetterOperationsTest {
    @AutoClose private final LocalCall call = LocalCall.start();

    private final LetterOwner owner = LetterOwner.find(call, NAMES, "billing");

    @BeforeEach
    void rejectAnOrder() {
        call.order("a");
        try (NextMessage next = new NextMessage(call, BILLING)) {
            next.settle(next.take(call.timeout()), new Verdict.Reject("no card"));
        }
        call.client().settle();
    }

    @Test
    void aLetterIsSentBackOnce() {
        assertThat(
                        DeadLetterOperations.redrive(
                                        call,
                                        owner,
                                        new RedriveOrder(null, 10, List.of(), null, "", false),
                                        Allowance.unlimited())
                                .json()
                                .redriven())
                .isEqualTo(1);
        assertThat(
                        DeadLetterOperations.redrive(
                                        call,
                                        owner,
                                        new RedriveOrder(null, 10, List.of(), null, "", false),
                                        Allowance.unlimited())
                                .json()
                                .redriven())
                .isZero();
        List<Message> stored = new Peek(call, ORDERS, null).newest(10);
        assertThat(valuesOf(stored)).containsExactly("a", "a");
    }

    @Test
    void aLetterThatCannotBeSentIsKept() {
        var report =
                DeadLetterOperations.redrive(
                        call,
                        owner,
                        new RedriveOrder("default/gone", 10, List.of(), null, "", false),
                        Allowance.unlimited());
        assertThat(report.shortfall()).isEqualTo(FailureKind.FAILED);
        assertThat(call.said())
                .singleElement()
                .asString()
                .endsWith("there is no stream default/gone");
        assertThat(DeadLetterOperations.list(call, "").getFirst().toRedrive()).isEqualTo(1);
    }

    @Test
    void aPurgeSaysBeforeItsQuestionHowManyLettersNobodyHasRedriven() {
        List<String> said = new ArrayList<>();
        DeadLetterOperations.purge(call, owner, _ -> said.addAll(call.said()));
        assertThat(said)
                .contains("warning: the purge includes 1 dead letter that nobody has redriven");
    }

    @Test
    void aPurgeAsksWhileTheLettersExist() {
        List<DeadLetterRow> shown = new ArrayList<>();
        DeadLetterOperations.purge(
                call, owner, count -> DeadLetterOperations.show(call, owner, count, shown::add));
        assertThat(shown).extracting(letter -> letter.reason()).containsExactly("no card");
        assertThat(DeadLetterOperations.list(call, "").getFirst().records()).isZero();
    }
}
