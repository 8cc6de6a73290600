package io.hadron.worker.job;

import static io.hadron.worker.job.Jobs.await;
import static io.hadron.worker.job.Jobs.code;
import static io.hadron.worker.job.Jobs.error;
import static io.hadron.worker.job.Jobs.result;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.Event;
import io.hadron.client.Publisher;
import io.hadron.client.admin.Change;
import io.hadron.client.admin.ChangeSet;
import io.hadron.operations.FailureKind;
import io.hadron.operations.job.Job;
import io.hadron.operations.job.JobOperations;
import io.hadron.operations.job.JobState.Phase;
import io.hadron.operations.job.JobStreams;
import io.hadron.operations.work.Documents;
import io.hadron.operations.work.JobEnd;
import io.hadron.plugin.Fatal;
import io.hadron.plugin.JobFactory;
import io.hadron.worker.Tenant;
import io.hadron.worker.TestCluster;
import io.hadron.worker.Worker;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Cancel, first success, failures, locks and expiry. */
class JobEndTest {
    @AutoClose private static final TestCluster CLUSTER = TestCluster.start();

    private final Tenant tenant = CLUSTER.namespace();
    @AutoClose private final Jobs jobs = new Jobs(tenant);
    private final Semaphore gate = new Semaphore(0);
    private final AtomicInteger hanging = new AtomicInteger();
    private final AtomicInteger interrupts = new AtomicInteger();
    private final List<String> calls = new CopyOnWriteArrayList<>();

    /** Swallows the interrupt, as careless code does. */
    private String untilInterrupted() {
        hanging.incrementAndGet();
        try {
            new CountDownLatch(1).await();
        } catch (InterruptedException e) {
            interrupts.incrementAndGet();
        }
        return "late";
    }

    private static void awaitIdle(Worker worker) {
        TestCluster.await("an idle worker", () -> worker.report().work().isEmpty());
    }

    @Test
    void cancellingMidwayInterruptsTheCodeAndKeepsFinishedResults() throws Exception {
        jobs.requests(List.of("a", "hang", "b", "hang", "hang"));
        Worker worker =
                tenant.worker(
                        "w1",
                        2,
                        code((input, _, _) -> input.equals("hang") ? untilInterrupted() : input));
        Job job = jobs.submit("midway", "'config': {'stream': 'requests'}");
        await(job, Phase.IN_PROGRESS, 5, 2, 2);
        TestCluster.await("two running calls", () -> hanging.get() == 2);

        assertThat(job.cancel().json().state().toString()).isEqualTo("CANCELLED");
        awaitIdle(worker);
        assertThat(interrupts).hasValue(2);
        assertThat(Jobs.tasks(job, true))
                .map(task -> task.path("value").asText())
                .containsExactly("a", "b");
    }

    @Test
    void cancelNeedsNoWorkerAndTheFirstEndWins() throws Exception {
        jobs.files("a");
        Job cancelled = jobs.submit("cancelled", "");
        assertThat(cancelled.status().state().phase()).isEqualTo(Phase.NOT_STARTED);
        assertThat(cancelled.cancel().shortfall()).isNull();
        assertThat(cancelled.cancel().shortfall()).isNull();

        tenant.worker(
                "w1",
                1,
                code((input, context, _) -> {
                    calls.add(context.name());
                    return input;
                }));
        Job done = jobs.submit("done", "");
        Jobs.end(done);
        assertThat(done.cancel().shortfall()).isEqualTo(FailureKind.CONFLICT);
        assertThat(calls).containsOnly("done");
        assertThat(JobOperations.list(jobs, tenant.name()).json())
                .map(job -> job.state().toString())
                .containsExactly("CANCELLED", "DONE");
    }

    @Test
    void theFirstSuccessCancelsTheRest() throws Exception {
        jobs.files("hay", "needle", "hay");
        JobFactory search =
                code((input, context, _) -> {
                    if (input.equals("hay")) {
                        return untilInterrupted();
                    }
                    gate.acquire();
                    context.finishJob("found".getBytes(UTF_8));
                    return input;
                });
        tenant.worker("w1", 2, search);
        tenant.worker("w2", 1, search);
        Job job = jobs.submit("search", "");
        TestCluster.await("two running calls", () -> hanging.get() == 2);

        gate.release();
        assertThat(result(job)).isEqualTo("found");
        TestCluster.await("two interrupts", () -> interrupts.get() == 2);
        await(job, Phase.DONE, 3, 0, 1);
    }

    @Test
    void lockedJobsNeverOverlapEvenWithTheCodeOfACancelledOrDeletedJob() throws Exception {
        jobs.files("a");
        tenant.worker(
                "w1",
                4,
                code((input, context, _) -> {
                    calls.add("+" + context.name());
                    gate.acquireUninterruptibly(context.name().equals("first") ? 1 : 0);
                    calls.add("-" + context.name());
                    return input;
                }));
        Job first = jobs.submit("first", "'lock': 'db'");
        Job second = jobs.submit("second", "'lock': 'db'");
        Job third = jobs.submit("third", "'lock': 'db'");
        await(first, Phase.IN_PROGRESS, 1, 1, 0);
        TestCluster.await("its code", () -> calls.contains("+first"));
        Jobs.end(jobs.submit("other", "'lock': 'disk'"));

        first.cancel();
        assertStillWaits(second, "Job first is older and has the lock db");
        jobs.admin().delete(List.of(jobs.ref("first")), true);
        assertStillWaits(second, "its code still runs on worker w1");

        gate.release();
        Jobs.end(third);
        assertThat(calls)
                .containsExactly(
                        "+first", "+other", "-other", "-first", "+second", "-second", "+third",
                        "-third");
    }

    private static void assertStillWaits(Job job, String cause) {
        long turns = job.streams().tasks().totals().acked();
        TestCluster.await(
                "two turns of the planner",
                () -> job.streams().tasks().totals().acked() >= turns + 2);
        assertThat(job.status().waitsFor()).contains(cause);
    }

    @Test
    void aTaskGetsItsAttemptsButAFatalFailureOnlyOne() throws Exception {
        jobs.files("a");
        tenant.worker(
                "w1",
                3,
                code((input, context, _) -> {
                    calls.add(context.name());
                    if (Collections.frequency(calls, context.name()) < 3) {
                        throw context.name().equals("fatal")
                                ? new Fatal("never")
                                : new IllegalStateException("not now");
                    }
                    return input;
                }));

        assertThat(result(jobs.submit("three", ""))).isEqualTo("a");
        assertThat(error(jobs.submit("two", "'attempts': 2")))
                .contains("0.txt", "2 times", "not now");
        assertThat(error(jobs.submit("fatal", ""))).contains("never");
        assertThat(error(jobs.submit("secret", "'settings': {'needs': 'token'}")))
                .contains("token");
        assertThat(calls).containsExactly("three", "three", "three", "two", "two", "fatal");
    }

    @Test
    void aTimeoutTooManyOutputsAndAFailedCollectEachEndInError() throws Exception {
        jobs.files("a");
        tenant.apply("{kind: Stream, metadata: {name: out}}");
        tenant.worker(
                "w1",
                3,
                code(
                        (input, context, out) -> {
                            if (context.name().equals("flood")) {
                                assertThatThrownBy(() ->
                                                IntStream.range(0, 10_001)
                                                        .forEach(_ ->
                                                                out.emit(
                                                                        Event.record(null, input))))
                                        .isInstanceOf(Fatal.class);
                            }
                            return context.name().equals("slow") ? untilInterrupted() : input;
                        },
                        _ -> {
                            throw new OutOfMemoryError("no sum");
                        }));
        Job slow = jobs.submit("slow", "'timeout': '1s', 'attempts': 1");

        assertThat(error(jobs.submit("flood", "'output': 'out'"))).contains("10,000 records");
        assertThat(tenant.values("out")).isEmpty();
        assertThat(error(jobs.submit("sum", "")))
                .contains("collect failed 3 times", "no sum", "HADRON_HEAP");
        assertThat(error(slow)).contains("timeout");
    }

    @Test
    void anEndedJobLeavesItsWorkersAndIsDeletedAfterItsKeep() throws Exception {
        jobs.files("a");
        Job kept = jobs.submit("kept", "");
        JobStreams brief = jobs.submit("brief", "'keep': '1s'").streams();
        Worker worker = tenant.worker("w1", 1, code((input, _, _) -> input));
        Jobs.end(kept);
        TestCluster.await(
                "the deletion", () -> jobs.admin().get("Job", tenant.name(), "brief").isEmpty());
        awaitIdle(worker);
        TestCluster.await("no subscription", () -> kept.streams().tasks().members().isEmpty());

        // A worker that was frozen meanwhile must not delete the next job of that name.
        Job again = jobs.submit("brief", "");
        EndedJob.keepOrDelete(brief, JobEnd.cancelled(0));
        assertThat(result(again)).isEqualTo("a");
    }

    @Test
    void anAppliedJobLosesItsResultsAfterItsKeepButDoesNotRunAgain() throws Exception {
        jobs.files("a");
        String document =
                "{kind: Job, metadata: {namespace: %s, name: once}, spec: {run: code, source: directory, config: {path: in}, keep: 1s}}"
                        .formatted(tenant.name());
        jobs.admin().apply(ChangeSet.of("jobs.yaml", document));
        Job job = Job.find(jobs, jobs.ref("once"));
        tenant.worker("w1", 1, code((input, _, _) -> input));
        TestCluster.await(
                "the expiry",
                () -> job.streams().marks().expired() && job.streams().countResults() == 0);

        assertThat(jobs.admin().apply(ChangeSet.of("jobs.yaml", document)).changes())
                .extracting(Change::action)
                .containsExactly("none");
        await(job, Phase.DONE, 1, 0, 1);
        assertThatThrownBy(() -> Job.withResults(jobs, jobs.ref("once")))
                .hasMessageContaining("were deleted after its keep time");
    }

    @Test
    void anUnreadableReportDoesNotFailAJob() throws Exception {
        jobs.files("a");
        tenant.worker("w1", 1, code((input, _, _) -> input));
        try (Publisher reports = jobs.client().publisher(Documents.reports(tenant.name()))) {
            reports.publish(Event.record("newer", "{}"));
        }
        Job job = jobs.submit("sturdy", "'attempts': 1");

        TestCluster.await("the end", () -> job.streams().marks().end() != null);
        assertThat(result(job)).isEqualTo("a");
    }

    @Test
    void aJobSaysWhyNoWorkerTakesIt() throws Exception {
        tenant.worker("w1", 1);
        assertThat(jobs.submit("gpu", "'workers': {'gpu': 'yes'}").status().waitsFor())
                .contains("No matching worker", "--label gpu=yes");
        Job unknown = jobs.submit("unknown", "");
        TestCluster.await(
                "the refusal",
                () ->
                        String.valueOf(unknown.status().waitsFor())
                                .contains("Worker w1 cannot run the job"));
    }
}
