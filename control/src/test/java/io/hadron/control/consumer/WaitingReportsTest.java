package io.hadron.control.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.pipeline.ReportedOutput;
import io.hadron.control.pipeline.WorkerChannel;
import io.hadron.control.stream.ProduceCall;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.model.ObjectId;
import io.hadron.core.partition.AckLevel;
import io.hadron.core.partition.BatchInfo;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.batch.BatchBuilder;
import io.hadron.proto.wire.PipelineAt;
import io.hadron.proto.wire.StageOpenRequest;
import io.hadron.proto.wire.TaskOutput;
import io.hadron.proto.wire.TaskPush;
import io.hadron.proto.wire.TaskReport;
import io.hadron.proto.wire.TaskReportKind;
import io.hadron.proto.wire.TaskReportRequest;
import io.hadron.proto.wire.TaskReportResponse;
import io.hadron.storage.memory.MemoryDisk;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The event is too large for the cache, so a result waits for the key of its output. */
class WaitingReportsTest {
    private static final MetadataState SCHEMA =
            Schemas.of(
                    Schemas.document("Stream", "orders", ""),
                    Schemas.document(
                            "Pipeline",
                            "p",
                            "input: orders, start: first, returns: [a.o], stages: [{name: a, outputs: [{name: o}]}]"));
    private static final ObjectId ID = SCHEMA.pipelines().iterator().next().id();

    private final PartitionBench bench = new PartitionBench(new MemoryDisk(), 1, SCHEMA, 1 << 20);
    private final FakeSession session = bench.session;
    private WorkerChannel worker;
    private long token;

    @BeforeEach
    void getATask() {
        var payload =
                new CountedPayload(
                        BatchBuilder.single(1_000, new byte[1], new byte[100_000], List.of()));
        var fate = new PartitionBench.Fate();
        var call =
                new ProduceCall(
                        BatchInfo.plain(1, payload.size(), 1_000),
                        payload,
                        AckLevel.MAJORITY,
                        60_000,
                        fate,
                        payload::release);
        bench.on(() -> bench.partition.produce(call));
        bench.until(() -> fate.acks.get() > 0);
        bench.until(() -> bench.consumers.pipelines().view().pipeline(ID).counts().open() == 1);
        StageOpenRequest open =
                StageOpenRequest.newBuilder()
                        .setAt(PipelineAt.newBuilder().setPipeline(ID.value()))
                        .setStage("a")
                        .setWindow(1)
                        .setLists(true)
                        .setKeys(true)
                        .build();
        worker = bench.ask(() -> bench.consumers.pipelines().open(session.channel(0), open));
        bench.until(() -> !session.pushes.isEmpty());
        token = ((TaskPush) session.pushes.getFirst()).getTasks(0).getToken();
    }

    @AfterEach
    void close() throws InterruptedException {
        bench.close();
    }

    private void send(long id, TaskReport.Builder report, List<ReportedOutput> outputs) {
        var request = TaskReportRequest.newBuilder().addReports(report.setToken(token)).build();
        bench.consumers.pipelines().report(worker, request, outputs, session.reply(id));
    }

    private void complete(long id, ByteBuffer output) {
        send(
                id,
                TaskReport.newBuilder()
                        .setKind(TaskReportKind.TASK_COMPLETE)
                        .addOutputs(TaskOutput.newBuilder().setName("o")),
                List.of(new ReportedOutput(output, null)));
    }

    private static ByteBuffer output(int bytes) {
        return BatchBuilder.single(1_000, null, new byte[bytes], List.of());
    }

    private int refusals(long id) {
        bench.until(() -> session.answered(id));
        return ((TaskReportResponse) session.answer(id)).getRefusalsCount();
    }

    @Test
    void aLaterReportDoesNotPassTheResult() {
        bench.on(() -> {
            complete(1, output(1));
            send(2, TaskReport.newBuilder().setKind(TaskReportKind.TASK_REJECT), List.of());
        });

        assertThat(List.of(refusals(1), refusals(2))).containsExactly(0, 1);
    }

    @Test
    void theReportsBehindItAreBoundedInBytes() {
        ByteBuffer megabyte = output(1_000_000);
        bench.on(() -> {
            complete(1, output(1));
            for (int id = 2; id <= 40; id++) {
                complete(id, megabyte);
            }
        });

        assertThat(List.of(refusals(1), refusals(30))).containsExactly(0, 1);
        assertThat(session.failures.get(40L).getCode()).isEqualTo(ErrorCode.OVERLOADED.number());
    }

    @Test
    void allAreAnsweredWhenTheChannelEndsMeanwhile() {
        bench.on(() -> {
            complete(1, output(1));
            complete(2, output(1));
            bench.consumers.pipelines().close(worker);
        });

        bench.until(() -> session.answered(1) && session.answered(2));
        assertThat(session.failures).containsKeys(1L, 2L);
    }
}
