package io.hadron.gateway.admin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.client.admin.ObjectRef;
import io.hadron.gateway.route.HttpAnswer;
import io.hadron.gateway.route.Param;
import io.hadron.gateway.route.Request;
import io.hadron.gateway.route.Route;
import io.hadron.operations.Deadline;
import io.hadron.operations.Json;
import io.hadron.operations.LazyJson;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.Report;
import io.hadron.operations.job.Job;
import io.hadron.operations.job.JobOperations;
import io.hadron.operations.job.JobRow;
import io.hadron.operations.job.JobStatus;
import io.hadron.operations.job.JobTaskResult;
import io.hadron.operations.job.NewJob;
import io.hadron.operations.job.ResultCursor;
import io.hadron.operations.job.ResultJson;
import io.hadron.operations.work.StoredResult;
import io.hadron.operations.work.TaskResult;
import java.util.List;

/** The routes of {@code hadron job}. */
final class JobRoutes {
    private static final String JOB = "/jobs/{namespace}/{name}";
    private static final int SPEC_BYTES = 256 << 10;

    /**
     * A reader's buffer and a chunk; for tasks also the results that came early, and their offsets.
     */
    private static final int RESULT_MEMORY = 2 << 20;

    private static final int TASKS_MEMORY = 5 << 20;
    private static final int OFFSET_MEMORY = 80;

    private static final Param<String> RUN = Param.text("run", "wordcount, or a plugin.");
    private static final Param<String> PATH =
            Param.text("path", "One task for each file in this folder.");
    private static final Param<String> STREAM =
            Param.text("stream", "One task for each record of this stream.");
    private static final Param<String> SET =
            Param.text("set", "A setting of the code: NAME=VALUE.").repeated();
    private static final Param<Boolean> WAIT =
            Param.flag("wait", "Wait for the job's end, at most for timeout.");
    private static final Param<Boolean> TASKS =
            Param.flag("tasks", "List the results of the finished tasks instead.");
    private static final Param<Boolean> ORDERED =
            Param.flag("ordered", "Like tasks, in the order of the input.");
    private static final Param<Integer> LIMIT =
            Param.integer("limit", 1, 100_000, "The most tasks to list.").orElse("100000");

    private JobRoutes() {}

    static List<Route> routes() {
        return List.of(
                Route.get("/jobs", "List the jobs, oldest first.")
                        .command("job list")
                        .params(Param.NAMESPACE)
                        .listing()
                        .answersList(
                                JobRow.class,
                                request ->
                                        HttpAnswer.report(
                                                JobOperations.list(
                                                        request, request.get(Param.NAMESPACE)))),
                Route.post(
                                JOB,
                                "Start a job. Answers after the listing of its input, or after 5 s.")
                        .command("job submit")
                        .params(RUN, PATH, STREAM, SET, WAIT)
                        .specBody(
                                "Job",
                                "The spec of a Job document. Optional if the parameters name code and input.")
                        .maxBody(SPEC_BYTES)
                        .answers(JobRow.class, JobRoutes::submit),
                Route.get(JOB, "Show a job, its counts, and the cause of its wait.")
                        .command("job describe")
                        .answers(
                                JobRow.class,
                                request ->
                                        HttpAnswer.json(
                                                JobOperations.describe(request, ref(request)))),
                Route.post(JOB + "/cancel", "End a job, and interrupt its tasks.")
                        .command("job cancel")
                        .answers(
                                JobRow.class,
                                request ->
                                        HttpAnswer.report(
                                                Job.find(request, ref(request)).cancel())),
                Route.get(JOB + "/result", "Get the result of a job, or those of its tasks.")
                        .command("job result")
                        .params(WAIT, TASKS, ORDERED, LIMIT)
                        .answersOneOrList(JsonNode.class, JobTaskResult.class, JobRoutes::result));
    }

    private static ObjectRef ref(Request request) {
        return request.names().ref("Job", request.path("namespace") + "/" + request.path("name"));
    }

    private static HttpAnswer<JobRow> submit(Request request) throws InterruptedException {
        JsonNode body = request.body().length == 0 ? Json.object() : request.json();
        if (!(body instanceof ObjectNode given) || given.has("spec")) {
            throw OperationFailure.usage(
                    "the body is not the spec of a job",
                    "Send only the spec, such as {\"run\": \"wordcount\", \"config\": {\"path\": \"books\"}}.");
        }
        ObjectNode spec =
                new NewJob(given)
                        .text("run", request.find(RUN))
                        .config("path", request.find(PATH))
                        .config("stream", request.find(STREAM))
                        .pairs("settings", "--set", request.all(SET))
                        .spec();
        Job job = JobOperations.submit(request, ref(request), spec);
        return request.get(WAIT)
                ? HttpAnswer.report(doneOrFailure(awaitIfAsked(request, job)))
                : HttpAnswer.json(job.awaitListing(_ -> {}).row());
    }

    private static JobStatus awaitIfAsked(Request request, Job job) throws InterruptedException {
        Deadline deadline = Deadline.after(request.timeout());
        return job.awaitEnd(
                _ -> request.get(WAIT) && !deadline.isOver() && request.exchange().isOpen());
    }

    private static Report<JobRow> doneOrFailure(JobStatus status) {
        Report<JobRow> report = Report.of(status.row());
        OperationFailure failure = status.failure();
        return failure == null ? report : report.withFailure(failure);
    }

    private static HttpAnswer<Object> result(Request request) throws InterruptedException {
        Job job = Job.withResults(request, ref(request));
        JobStatus status = awaitIfAsked(request, job);
        StoredResult result = status.result();
        boolean ordered = request.get(ORDERED);
        if (request.get(TASKS) || ordered) {
            request.charge(TASKS_MEMORY + (ordered ? OFFSET_MEMORY * status.state().total() : 0));
            job.streams().requireReadable();
            HttpAnswer<Object> answer =
                    HttpAnswer.<Object>json(tasks(status, ordered, request.get(LIMIT)))
                            .unbuffered();
            OperationFailure failure = status.failure();
            return failure == null
                    ? answer
                    : answer.header("Hadron-Shortfall", failure.kind().name());
        }
        if (result == null) {
            return HttpAnswer.report(doneOrFailure(status));
        }
        request.charge(RESULT_MEMORY);
        job.streams().requireReadable();
        return HttpAnswer.json(ResultJson.ofJob(job.streams(), result)).unbuffered();
    }

    private static JsonNode tasks(JobStatus job, boolean ordered, int limit) {
        return LazyJson.of((out, values) -> {
            try (ResultCursor cursor = new ResultCursor(job.streams(), ordered)) {
                if (job.hasEnded()) {
                    cursor.jobHasEnded();
                }
                out.writeStartArray();
                int left = limit;
                for (TaskResult task = cursor.next();
                        task != null;
                        task = --left == 0 ? null : cursor.next()) {
                    values.defaultSerializeValue(ResultJson.ofTask(job.streams(), task), out);
                }
                out.writeEndArray();
            }
        });
    }
}
