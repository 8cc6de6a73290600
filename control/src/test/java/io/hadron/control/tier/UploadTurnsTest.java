package io.hadron.control.tier;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.model.QualifiedName;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;

class UploadTurnsTest {
    @Test
    void namespacesTakeTurnsWithinTheRate() {
        List<Long> pauses = new ArrayList<>();
        List<String> order = new ArrayList<>();
        Deque<UploadTurns.Turn> running = new ArrayDeque<>();
        UploadTurns turns =
                new UploadTurns(
                        1_000,
                        (delayMs, action) -> {
                            pauses.add(delayMs);
                            action.run();
                        },
                        () -> 0);
        for (String name : List.of("a", "a", "a", "a", "b")) {
            turns.await(
                    QualifiedName.of(name, "clicks").namespace(),
                    turn -> {
                        order.add(name);
                        running.add(turn);
                    });
        }
        for (int i = 0; i < 3; i++) {
            assertThat(running).hasSize(2);
            running.remove().end(500);
        }
        assertThat(order).containsExactly("a", "a", "a", "b", "a");
        assertThat(pauses).containsExactly(500L, 1_000L, 1_500L);
    }
}
