package io.hadron.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.history.Observation.FinalTransactions;
import io.hadron.history.Observation.Overtaken;
import io.hadron.history.Observation.Resolved;
import io.hadron.history.Observation.Shown;
import io.hadron.history.Observation.Transacted;
import io.hadron.history.Observation.Unfinished;
import io.hadron.history.Observation.Watching;
import io.hadron.history.Observation.Written;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Plants one defect at a time in a sound history. */
class TransactionRulesTest {
    private static final Written DEBIT = new Written("p", "debit", 1);
    private static final Written CREDIT = new Written("q", "credit", 1);
    private static final Written DROPPED = new Written("q", "dropped", 2);
    private static final List<Written> BOTH = List.of(DEBIT, CREDIT);

    private static List<Rule> broken(List<Written> found, Observation... more) {
        History history = new History();
        history.add(new Transacted("good", "order", BOTH, Outcome.INFO));
        history.add(new Transacted("bad", "", List.of(DROPPED), Outcome.FAIL));
        history.add(new FinalTransactions(found, Set.of(), Set.of("order")));
        List.of(more).forEach(history::add);
        return new HistoryChecker(0)
                .check(history).stream().map(Violation::rule).distinct().toList();
    }

    @Test
    void aSoundHistoryPasses() {
        assertThat(
                        broken(
                                BOTH,
                                new Resolved("good", true),
                                new Watching("w", "p"),
                                new Shown("w", DEBIT)))
                .isEmpty();
    }

    @Test
    void atomicity() {
        assertThat(
                        List.of(
                                broken(List.of(DEBIT)),
                                broken(List.of(DEBIT, CREDIT, DROPPED)),
                                broken(List.of(DEBIT, CREDIT, CREDIT)),
                                broken(BOTH, new Resolved("bad", true))))
                .containsOnly(List.of(Rule.TA_ATOMICITY));
    }

    @Test
    void isolation() {
        assertThat(
                        List.of(
                                broken(BOTH, new Shown("w", DROPPED)),
                                broken(BOTH, new Watching("w", "p")),
                                broken(BOTH, new Overtaken("w", "bad"))))
                .containsOnly(List.of(Rule.TB_ISOLATION));
    }

    @Test
    void convergence() {
        assertThat(broken(BOTH, new Unfinished("a lock"))).containsExactly(Rule.TD_CONVERGENCE);
    }

    @Test
    void exactlyOnce() {
        assertThat(
                        List.of(
                                broken(List.of()),
                                broken(
                                        BOTH,
                                        new Transacted("again", "order", List.of(), Outcome.OK))))
                .containsOnly(List.of(Rule.TE_EXACTLY_ONCE));
    }

    @Test
    void toldOffsets() {
        assertThat(broken(List.of(DEBIT, new Written("q", "credit", 7))))
                .containsExactly(Rule.TF_TOLD_OFFSETS);
    }
}
