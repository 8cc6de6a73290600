package io.hadron.worker;

import static io.hadron.worker.TestCluster.await;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Message;
import io.hadron.client.Publisher;
import io.hadron.launch.Jvm;
import io.hadron.operations.work.Report;
import io.hadron.plugin.Context;
import io.hadron.plugin.Sink;
import io.hadron.plugin.SinkFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class SmallHeapTest extends WithWorkers {
    /**
     * A worker whose sink is so slow that its backlog fills the heap, until a byte comes on
     * standard input.
     */
    public static final class SlowSink implements SinkFactory {
        private final Queue<byte[]> backlog = new ConcurrentLinkedQueue<>();

        public static void main(String[] arguments) throws IOException {
            SlowSink sink = new SlowSink();
            try (HadronClient client = HadronClient.connect(arguments[0]);
                    Worker _ =
                            Worker.start(
                                    client,
                                    new WorkerOptions(arguments[1], "small")
                                            .timing(TestCluster.FAST)
                                            .factories(sink))) {
                while (System.in.read() >= 0) {
                    sink.backlog.clear();
                }
            }
        }

        @Override
        public String name() {
            return "slow";
        }

        @Override
        public Sink open(Context context) {
            return (batch, out) -> {
                for (Message message : batch) {
                    if ("first".equals(message.valueText())) {
                        fill();
                    }
                    out.emit(Event.record(null, message.value()));
                }
            };
        }

        private void fill() {
            Runtime jvm = Runtime.getRuntime();
            System.gc();
            for (long used = jvm.totalMemory() - jvm.freeMemory();
                    used < jvm.maxMemory() * 0.88;
                    used += 1 << 16) {
                backlog.add(new byte[1 << 16]);
            }
        }
    }

    @Test
    void aSlowSinkPausesAWorkerWithASmallHeapWhichThenResumes(@TempDir Path folder)
            throws IOException {
        tenant.apply(
                """
                {kind: Stream, metadata: {name: in}}
                ---
                {kind: Stream, metadata: {name: out}}
                ---
                {kind: Connector, metadata: {name: c}, spec: {sink: slow, input: in, output: out}}
                """);
        Process worker =
                new ProcessBuilder(
                                Jvm.command(
                                        Jvm.frugalFlags("-Xmx96m"),
                                        SlowSink.class,
                                        cluster.url(),
                                        tenant.name()))
                        .redirectErrorStream(true)
                        .redirectOutput(folder.resolve("log").toFile())
                        .start();
        try (Publisher input = tenant.client().publisher(tenant.name() + "/in")) {
            input.publish(Event.record("k", "first"));
            awaitOutput("first");
            awaitState(Report.State.LOW_MEMORY);
            input.publish(Event.record("k", "second"));
            worker.getOutputStream().write(0);
            worker.getOutputStream().flush();
            awaitState(Report.State.ALIVE);
            awaitOutput("first", "second");
        } finally {
            worker.destroyForcibly();
        }
    }

    private void awaitState(Report.State state) {
        await(
                state.name(),
                () ->
                        tenant.reports().reversed().stream()
                                .limit(1)
                                .anyMatch(report -> report.state() == state));
    }
}
