package io.hadron.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.history.Observation.Begun;
import io.hadron.history.Observation.DeadLetter;
import io.hadron.history.Observation.Delivered;
import io.hadron.history.Observation.FinalGroup;
import io.hadron.history.Observation.Message;
import io.hadron.history.Observation.Reporting;
import io.hadron.history.Observation.Taken;
import io.hadron.history.Observation.Token;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** C5 where members say what their applications take. */
class GroupTakesTest {
    private static final Message MESSAGE = new Message("g", "p", 4);

    /** A message that was handed out and given to applications so often, with a limit of 2. */
    private static List<Rule> broken(int handOuts, int taken, int begun, int letterAttempts) {
        List<Observation> seen = new ArrayList<>(List.of(new Reporting("g")));
        for (int i = 0; i < handOuts; i++) {
            Token token = new Token(1, 1, i + 1);
            seen.add(new Delivered(MESSAGE, "m", token, 1, i * 100L, i * 100L + 50));
        }
        for (int i = 0; i < taken; i++) {
            seen.add(new Taken(MESSAGE));
        }
        for (int i = 0; i < begun; i++) {
            seen.add(new Begun(MESSAGE));
        }
        List<DeadLetter> letters =
                letterAttempts == 0 ? List.of() : List.of(new DeadLetter(4, letterAttempts));
        seen.add(new FinalGroup("g", "p", 5, new TreeSet<>(), 2, letters));
        History history = new History();
        seen.forEach(history::add);
        return new HistoryChecker(Tolerance.NONE)
                .check(history).stream().map(Violation::rule).toList();
    }

    @Test
    void handOutsAreNoAttempts() {
        assertThat(broken(9, 2, 2, 2)).isEmpty();
    }

    @Test
    void theFirstReportMayBeLostAndNoOther() {
        assertThat(broken(3, 3, 3, 2)).isEmpty();
        assertThat(broken(4, 4, 4, 2)).containsExactly(Rule.C5_DEAD_LETTERS);
    }

    @Test
    void nothingIsGivenUpForAttemptsThatNobodyMade() {
        assertThat(broken(2, 1, 1, 2)).containsExactly(Rule.C5_DEAD_LETTERS);
    }

    @Test
    void onlyOneAttemptBeginsWithoutAConfirmedTake() {
        History history = new History();
        history.add(new Observation.BegunUnconfirmed(MESSAGE));
        assertThat(new HistoryChecker(Tolerance.NONE).check(history)).isEmpty();
        history.add(new Observation.BegunUnconfirmed(MESSAGE));
        assertThat(new HistoryChecker(Tolerance.NONE).check(history))
                .extracting(Violation::rule)
                .containsExactly(Rule.C8_COUNTED_ATTEMPTS);
    }
}
