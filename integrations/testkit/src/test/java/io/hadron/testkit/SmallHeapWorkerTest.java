package io.hadron.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.StageOutcome;
import io.hadron.client.admin.InstanceFilter;
import io.hadron.client.admin.InstanceInfo;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Tag("campaign")
class SmallHeapWorkerTest {
    private static final int PARTITIONS = 4;
    private static final int ITEMS = 4;
    private static final String DOCUMENTS =
            """
            kind: Stream
            metadata: {name: books}
            spec: {partitions: 4}
            ---
            kind: Pipeline
            metadata: {name: print}
            spec:
              input: books
              stages:
                - {name: split, outputs: [{name: pages, many: true}, {name: copies, many: true}]}
                - {name: bind, each: split.copies, dependencies: [split.pages], retry: {maxAttempts: 1}}
            """;

    /** Holds its first tasks until a further one has found no room. */
    static final class Binder {
        private Binder() {}

        public static void main(String[] arguments) throws InterruptedException {
            CountDownLatch full = new CountDownLatch(1);
            CountDownLatch left = new CountDownLatch(PARTITIONS * ITEMS);
            try (HadronClient client =
                    HadronClient.builder(arguments[0])
                            .onNotice(notice -> {
                                if (notice.contains("wait for memory")) {
                                    full.countDown();
                                }
                            })
                            .connect()) {
                client.stage("print", "bind")
                        .handle(task -> {
                            full.await();
                            left.countDown();
                            return task.inputList("split.pages").size() == 4
                                    ? StageOutcome.done()
                                    : StageOutcome.reject("pages are missing");
                        });
                left.await();
            }
        }
    }

    @Test
    void aBacklogAboveTheHeapCostsNoAttempt(@TempDir Path folder) throws Exception {
        List<Event> pages = Collections.nCopies(4, Event.record(null, "x".repeat(1_000_000)));
        List<Event> copies = Collections.nCopies(ITEMS, Event.record(null, "copy"));
        try (LocalHadron hadron = LocalHadron.start().applyYaml(DOCUMENTS)) {
            hadron.stage("print", "split")
                    .handle(_ ->
                            StageOutcome.done().outputs("pages", pages).outputs("copies", copies));
            for (int partition = 0; partition < PARTITIONS; partition++) {
                hadron.publish("books", Event.record(null, "book").partition(partition));
            }

            bind(hadron.url(), folder.resolve("worker.log"));

            assertThat(hadron.admin().pipelines().instances("print", InstanceFilter.ALL))
                    .hasSize(PARTITIONS)
                    .extracting(InstanceInfo::state)
                    .containsOnly("DONE");
        }
    }

    private static void bind(String url, Path log) throws Exception {
        Process worker =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-Xmx48m",
                                "-XX:+ExitOnOutOfMemoryError",
                                "-XX:TieredStopAtLevel=1",
                                "-cp",
                                System.getProperty("java.class.path"),
                                Binder.class.getName(),
                                url)
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start();
        try {
            assertThat(worker.waitFor(120, TimeUnit.SECONDS)).as(Files.readString(log)).isTrue();
            assertThat(worker.exitValue()).as(Files.readString(log)).isZero();
        } finally {
            worker.destroyForcibly();
        }
    }
}
