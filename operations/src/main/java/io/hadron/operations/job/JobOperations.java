package io.hadron.operations.job;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.admin.ChangeResult;
import io.hadron.client.admin.ChangeSet;
import io.hadron.client.admin.ObjectRef;
import io.hadron.core.model.Kind;
import io.hadron.operations.Call;
import io.hadron.operations.Deadline;
import io.hadron.operations.FailureKind;
import io.hadron.operations.Json;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.Report;
import io.hadron.operations.work.Document;
import io.hadron.operations.work.Documents;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;

/** Submits and lists jobs. */
public final class JobOperations {
    /** The label of jobs that no file holds, whose names may be forgotten after {@code keep}. */
    public static final String SUBMITTED = "hadron/submitted";

    private static final int READ_AT_ONCE = 16;

    private JobOperations() {}

    /** Applies a Job with this {@code spec}. A used name is a CONFLICT, even with an equal spec. */
    public static Job submit(Call call, ObjectRef ref, JsonNode spec) {
        if (new Documents(call.admin(), ref.namespace()).find(Kind.JOB, ref.name()) != null) {
            throw used(ref);
        }
        ObjectNode document = Json.object().put("kind", "Job");
        ObjectNode metadata = document.putObject("metadata");
        metadata.put("namespace", ref.namespace()).put("name", ref.name());
        metadata.putObject("labels").put(SUBMITTED, "true");
        document.set("spec", spec);
        ChangeResult applied =
                call.admin()
                        .apply(
                                ChangeSet.generated(Json.compact(document))
                                        .withNamespace(ref.namespace()));
        if (applied.changes().stream()
                .noneMatch(change ->
                        change.object().equals(ref) && change.action().equals("create"))) {
            throw used(ref);
        }
        applied.changes().forEach(change -> change.warnings().forEach(call::say));
        return Job.find(call, ref);
    }

    private static OperationFailure used(ObjectRef ref) {
        return new OperationFailure(
                FailureKind.CONFLICT,
                ref + " exists, and a job cannot be changed or run again",
                "choose another name, or delete the job with its results: " + deleteCommand(ref));
    }

    static String deleteCommand(ObjectRef ref) {
        return "hadron delete " + ref + " --allow-data-loss";
    }

    public static JobRow describe(Call call, ObjectRef ref) {
        return Job.find(call, ref).status().row();
    }

    /**
     * Lists the jobs of a namespace, the oldest first; empty = of all. A job that cannot be read
     * gets a note.
     */
    public static Report<List<JobRow>> list(Call call, String namespace) {
        HadronClient client = call.client();
        Duration timeout = call.timeout();
        List<Document> jobs = new Documents(call.admin(), namespace).list(Kind.JOB);
        var live = new ConcurrentHashMap<String, List<io.hadron.operations.work.Report>>();
        Function<Document, JobRow> read =
                job -> {
                    JobStreams streams = new JobStreams(client, job, timeout);
                    return new JobStatus(
                                    streams,
                                    () -> jobs,
                                    () ->
                                            live.computeIfAbsent(
                                                    job.namespace(), _ -> streams.liveWorkers()))
                            .row();
                };
        List<JobRow> rows = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        Deadline deadline = Deadline.after(timeout);
        Deque<Supplier<JobRow>> begun = new ArrayDeque<>();
        Iterator<Document> unasked = jobs.iterator();
        for (Document job : jobs) {
            while (begun.size() < READ_AT_ONCE && unasked.hasNext()) {
                Document next = unasked.next();
                begun.add(deadline.begin(() -> read.apply(next)));
            }
            try {
                rows.add(begun.remove().get());
            } catch (HadronException.NotFound deleted) {
                // The job has expired since the documents were listed.
            } catch (HadronException | OperationFailure e) {
                notes.add(job.ref() + " is left out: " + e.getMessage());
            }
        }
        return Report.of(rows, notes).withShortfallIf(!notes.isEmpty(), FailureKind.UNAVAILABLE);
    }
}
