package io.hadron.worker;

import static io.hadron.worker.TestCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Consumer;
import io.hadron.client.Event;
import io.hadron.core.model.Owned;
import io.hadron.operations.work.Document;
import io.hadron.operations.work.Documents;
import io.hadron.operations.work.Task;
import io.hadron.plugin.Fatal;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class TurnsTest extends WithWorkers {
    @Test
    void transientFailuresAreRetriedWithoutEndAndTheirRecordsAreDropped() {
        connect("");
        Worker worker =
                worker(
                        "w1",
                        1,
                        read -> {
                            read.emit("call " + calls.incrementAndGet());
                            if (calls.get() <= 11) {
                                throw new IOException("the other system is down");
                            }
                            return read.done();
                        });
        awaitOutput("call 12");
        assertThat(awaitWork(worker, work -> work.records() == 1).counters())
                .containsEntry("retriedTurns", 11L);
    }

    @Test
    void aFatalFailureParksAfterOneCallAndKeepsTheCheckpoint() {
        connect("");
        worker(
                "w1",
                1,
                read -> {
                    read.emit("at " + read.position());
                    if (calls.incrementAndGet() == 2) {
                        throw new Fatal("The queue was deleted.");
                    }
                    return read.position() == 0 ? read.again() : read.done();
                });
        Task parked = awaitParked();
        assertThat(parked.error()).contains("The queue was deleted.");
        assertThat(calls).hasValue(2);
        submit(parked.at(parked.checkpoint()).event());
        awaitOutput("at 0", "at 1");
    }

    @Test
    void theTenthLostLeaseParksATask() {
        connect("");
        submit(Task.of("plan", "crasher", new byte[0]).withLostLeases(9).event());
        Document document = tenant.document("c");
        try (Consumer crashing =
                tenant.client()
                        .subscription(document.owned(Owned.TASKS))
                        .group(document.ownedName(Owned.TASKS))
                        .open()) {
            assertThat(crashing.poll(Duration.ofMinutes(1))).isNotNull();
        }
        worker("w1", 1, ScriptedSource.Read::done);
        assertThat(awaitParked().error()).contains("lost its lease ten times");
    }

    @Test
    void aHungSourceIsInterruptedAndReportsItsTimeout() {
        connect("timeout: 1s");
        Worker worker =
                worker(
                        "w1",
                        1,
                        read -> {
                            try {
                                gate.await();
                                return read.emit("whole").done();
                            } catch (InterruptedException e) {
                                return read.emit("cut short").done();
                            }
                        });
        awaitWork(
                worker,
                work ->
                        work.tasks().stream()
                                .anyMatch(task ->
                                        task.id().equals("s0")
                                                && task.error().contains("timeout of 1s")));
        gate.countDown();
        awaitOutput("whole");
    }

    @Test
    void codeThatIgnoresInterruptsLosesItsTaskAndItsSlot() {
        Semaphore deaf = new Semaphore(0);
        connect("timeout: 1s");
        Worker stuck =
                worker(
                        "w1",
                        1,
                        read -> {
                            if (read.context().name().equals("c")) {
                                deaf.acquireUninterruptibly();
                            }
                            return read.emit("w1 " + read.context().name()).done();
                        });
        awaitWork(stuck, work -> work.error().contains("ignores its interrupt"));
        ScriptedSource.connect(tenant, "other", "");
        awaitOutput("w1 other");
        worker("w2", 1, read -> read.emit("w2").done());
        awaitOutput("w1 other", "w2");
        deaf.release();
        awaitWork(stuck, work -> work.name().equals("c") && work.error().isEmpty());
        awaitOutput("w1 other", "w2");
    }

    @Test
    void anotherWorkerGoesOnFromTheCheckpointOfADeadOne() {
        connect("");
        Worker doomed =
                worker(
                        "w1",
                        1,
                        read -> {
                            read.emit("w1 at " + read.position());
                            if (calls.incrementAndGet() == 2) {
                                gate.await();
                            }
                            return read.again();
                        });
        awaitCalls(2);
        worker("w2", 1, read -> read.emit("w2 at " + read.position()).done());
        tenant.kill(doomed);
        awaitOutput("w1 at 0", "w2 at 1");
    }

    @Test
    @Tag("slow")
    void aBadSecretFailsAtOpenBeforeAnyData() throws IOException {
        tenant.apply("{kind: Account, metadata: {name: a}, spec: {secrets: {key: crm-key}}}");
        connect("account: a");
        tenant.worker(
                "w1",
                1,
                new ScriptedSource(
                        context -> context.secret("key"), read -> read.emit("data").done()));
        Task parked = awaitParked();
        assertThat(parked.error()).contains("The secret crm-key is missing");
        assertThat(tenant.values("out")).isEmpty();
        Files.writeString(tenant.secrets().resolve("crm-key"), "opensesame");
        submit(parked.at(parked.checkpoint()).event());
        awaitOutput("data");
    }

    @Test
    void noSecretAppearsInReportsTasksOrParkedRecords() throws IOException {
        Files.writeString(tenant.secrets().resolve("crm-key"), "Bearer opensesame\n");
        tenant.apply("{kind: Account, metadata: {name: a}, spec: {secrets: {key: crm-key}}}");
        connect("account: a");
        worker(
                "w1",
                1,
                read -> {
                    String secret = read.context().secret("key");
                    read.context().report("using " + secret);
                    read.context().count(secret, 1);
                    IOException echo = new IOException("401 for " + secret.substring(7));
                    throw calls.incrementAndGet() == 1 ? echo : new Fatal("Refused.", echo);
                });
        assertThat(awaitParked().error()).contains("401 for ***");
        await("the note", () -> tenant.reports().toString().contains("using ***"));
        Document document = tenant.document("c");
        for (String stream :
                List.of(
                        document.owned(Owned.TASKS),
                        document.owned(Owned.PARKED),
                        Documents.reports(tenant.name()))) {
            assertThat(tenant.values(stream).toString()).doesNotContain("opensesame");
        }
    }

    @Test
    @Tag("slow")
    void recordsThatTheClusterRefusesParkWithTheCause() {
        tenant.apply("{kind: Stream, metadata: {name: out}, spec: {type: OutTable}}");
        connect("");
        worker("w1", 1, read -> read.emit("without an id").done());
        assertThat(awaitParked().error()).contains("INVALID_ID");
    }

    @Test
    @Tag("slow")
    void aTurnIsFullAtTenThousandRecordsAndCodeThatIgnoresThatIsParked() {
        connect("");
        worker(
                "w1",
                1,
                read -> {
                    while (true) {
                        calls.addAndGet(read.out().full() ? 0 : 1);
                        read.emit("x");
                    }
                });
        assertThat(awaitParked().error()).contains("Emitter.full()");
        assertThat(calls).hasValue(10_000);
    }

    @Test
    void aTaskOfANewerFormatIsKeptAndReported() {
        connect("");
        long original = submit(Event.record(null, new byte[] {2}));
        Worker worker = worker("w1", 1, read -> read.emit("others go on").done());
        awaitWork(worker, work -> work.error().contains("newer format 2"));
        awaitOutput("others go on");
        await(
                "a copy",
                () ->
                        tenant.records(tenant.document("c").owned(Owned.TASKS)).stream()
                                .anyMatch(task ->
                                        task.offset() > original && "\2".equals(task.valueText())));
    }

    /** Larger than a node's limits for a batch and for a frame. */
    @Test
    @Tag("slow")
    void aLargeMessagePassesAndOneByteMoreIsRefused() {
        passesUpTo(17);
    }

    @Test
    @Tag("slow")
    @Tag("campaign")
    void aMessageOf100MiBPassesAndOneByteMoreIsRefused() {
        passesUpTo(100);
    }

    private void passesUpTo(int mib) {
        int size = mib << 20;
        tenant.apply(
                "{kind: Stream, metadata: {name: out}, spec: {maxRecordSize: " + mib + "MiB}}");
        connect("timeout: 5m");
        Worker worker =
                worker(
                        "w1",
                        1,
                        read -> {
                            read.out().emit(Event.record(null, new byte[size + read.position()]));
                            return read.again();
                        });
        assertThat(awaitParked().error()).contains((size + 1) + " bytes", "maxRecordSize");
        worker.close();
        assertThat(tenant.records("out"))
                .extracting(record -> Objects.requireNonNull(record.valueBuffer()).remaining())
                .containsExactly(size);
    }
}
