package io.hadron.bench.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.bench.sustain.Slice;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class WorkflowLoadTest {
    private static final WorkflowOrder TURN = new WorkflowOrder(4, 0.01);
    private static final Duration SHORT = Duration.ofMillis(50);

    private static final class FakeEngine implements Starter {
        private final Function<String, CompletableFuture<String>> results;
        private long started;
        private long forgotten;

        FakeEngine(Function<String, CompletableFuture<String>> results) {
            this.results = results;
        }

        @Override
        public CompletableFuture<String> start(String input) {
            started++;
            return results.apply(input);
        }

        @Override
        public long finished() {
            return started - forgotten;
        }
    }

    @Test
    void aTurnCountsItsOwnWorkflowsAndTheEngineMustKnowThemAll() throws InterruptedException {
        FakeEngine engine = new FakeEngine(CompletableFuture::completedFuture);
        WorkflowLoad load = new WorkflowLoad(engine, SHORT);

        Slice first = load.run(TURN);
        Slice second = load.run(TURN);

        assertThat(first.records() + second.records()).isEqualTo(engine.started);
        load.verify();
        engine.forgotten = 1;
        assertThatThrownBy(load::verify).hasMessageContaining("not " + engine.started);
    }

    @Test
    void noMoreThanTheOpenWorkflowsWaitAndAMissingResultFailsTheTurn() {
        FakeEngine engine = new FakeEngine(_ -> new CompletableFuture<>());

        assertThatThrownBy(() -> new WorkflowLoad(engine, SHORT).run(new WorkflowOrder(4, 600)))
                .hasMessageContaining("missing");
        assertThat(engine.started).isEqualTo(4);
    }

    @Test
    void aWrongResultFailsTheTurn() {
        FakeEngine engine = new FakeEngine(_ -> CompletableFuture.completedFuture("another"));

        assertThatThrownBy(() -> new WorkflowLoad(engine, SHORT).run(TURN))
                .hasMessageContaining("is another");
    }
}
