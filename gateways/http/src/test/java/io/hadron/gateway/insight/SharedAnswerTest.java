package io.hadron.gateway.insight;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.operations.Report;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class SharedAnswerTest {
    private final AtomicLong nanos = new AtomicLong();
    private final AtomicInteger builds = new AtomicInteger();
    private final SharedAnswer answer = new SharedAnswer(nanos::incrementAndGet);

    private String ask(long version, int lifeSeconds) throws InterruptedException {
        return answer.get(
                        version,
                        () ->
                                new SharedAnswer.Built(
                                        Report.of(new byte[0]),
                                        "build " + builds.incrementAndGet(),
                                        Duration.ofSeconds(lifeSeconds)))
                .tag();
    }

    @Test
    void anAnswerLastsUntilItsTimeOrTheSchemaChanges() throws Exception {
        assertThat(List.of(ask(1, 2), ask(1, 2), ask(2, 2)))
                .containsExactly("build 1", "build 1", "build 2");
        nanos.addAndGet(Duration.ofSeconds(2).toNanos());
        assertThat(List.of(ask(2, 0), ask(2, 0))).containsExactly("build 3", "build 4");
    }

    @Test
    void aSlowBuildHoldsUpNobodyElse() throws Exception {
        ask(1, 1);
        nanos.addAndGet(Duration.ofSeconds(2).toNanos());
        var begun = new CompletableFuture<Boolean>();
        var slow = new CompletableFuture<SharedAnswer.Built>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var _ =
                    threads.submit(() ->
                            answer.get(
                                    1,
                                    () -> {
                                        begun.complete(true);
                                        return slow.join();
                                    }));
            begun.join();
            try {
                assertThat(threads.submit(() -> ask(1, 1)).get(2, TimeUnit.MINUTES))
                        .isEqualTo("build 1");
            } finally {
                slow.cancel(false);
            }
        }
    }

    @Test
    void theValueThatWasUsedLastOutlivesTheOthers() {
        Recent<String> recent = new Recent<>(5, String::length);
        List.of("a", "b", "a").forEach(key -> recent.get(key, () -> "old"));
        recent.trim();
        assertThat(List.of(recent.get("a", () -> "new"), recent.get("b", () -> "new")))
                .containsExactly("old", "new");
    }
}
