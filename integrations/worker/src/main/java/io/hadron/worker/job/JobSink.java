package io.hadron.worker.job;

import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.admin.ChangeSet;
import io.hadron.core.model.Kind;
import io.hadron.core.model.Labels;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.WorkSpec;
import io.hadron.ddl.DdlRenderer;
import io.hadron.operations.job.JobOperations;
import io.hadron.operations.work.Document;
import io.hadron.operations.work.Documents;
import io.hadron.plugin.Batching;
import io.hadron.plugin.Emitter;
import io.hadron.plugin.Sink;
import io.hadron.plugin.Unusable;
import io.hadron.worker.context.Scope;
import io.hadron.worker.plan.Hashes;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Submits one job for each record. The job's name follows from the record, so a repeated call finds
 * the job of the first.
 */
public final class JobSink implements Sink {
    /** Enough for the due time of a schedule. */
    private static final int SHOWN_ID_LENGTH = 16;

    private final Scope scope;
    private final Document sink;
    private final WorkSpec job;

    public JobSink(Scope scope) {
        this.scope = scope;
        sink = scope.document();
        job = Objects.requireNonNull(sink.spec().job());
    }

    @Override
    public Batching batching() {
        return Batching.SINGLE;
    }

    @Override
    public void write(List<Message> batch, Emitter out) {
        for (Message message : batch) {
            String name = nameFor(message);
            if (new Documents(scope.client().admin(), sink.namespace()).find(Kind.JOB, name)
                    == null) {
                submit(name);
            }
            scope.context().report("Its last job is " + name + ".");
        }
    }

    private void submit(String name) {
        SortedMap<String, String> labels = new TreeMap<>(sink.labels().values());
        if (labels.size() < Labels.MAX_COUNT) {
            labels.put(JobOperations.SUBMITTED, "true");
        }
        String document =
                DdlRenderer.yaml(QualifiedName.of(sink.namespace(), name), new Labels(labels), job);
        try {
            scope.client().admin().apply(ChangeSet.generated(document));
        } catch (HadronException.InvalidDdl refused) {
            throw new Unusable("The job " + name + " was refused: " + refused.getMessage());
        }
    }

    /** Tells whether a job has one of the names that a connector gives. */
    static boolean hasNamed(Document connector, Document job) {
        return connector.spec().job() != null
                && job.name().matches(Pattern.quote(connector.name()) + "-(\\w+-)?[0-9a-f]{16}");
    }

    private String nameFor(Message message) {
        String id = Objects.toString(message.header("ce_id"), "").replaceAll("[^A-Za-z0-9]", "");
        return sink.name()
                + "-"
                + (id.isEmpty()
                        ? ""
                        : id.substring(0, Math.min(id.length(), SHOWN_ID_LENGTH)) + "-")
                + HexFormat.of()
                        .toHexDigits(Hashes.narrow(scope.context().idempotencyKey(message)));
    }
}
