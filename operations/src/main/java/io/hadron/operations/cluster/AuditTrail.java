package io.hadron.operations.cluster;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.StartAt;
import io.hadron.client.admin.ClusterStatus;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.admin.NodeWarnings;
import io.hadron.operations.Call;
import io.hadron.operations.FailureKind;
import io.hadron.operations.Json;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.Report;
import io.hadron.operations.data.Peek;
import io.hadron.operations.data.Starts;
import io.hadron.proto.WarningCause;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.function.Supplier;

/**
 * Joins the losses that the metadata keep with the records of {@code _hadron/audit}. The losses
 * matter most after a disaster, so they are listed even if the stream cannot be read.
 */
public final class AuditTrail {
    /** The most rows of an answer, and the most records that {@link #newest} searches. */
    public static final int MOST = 10_000;

    private static final String STREAM = "_hadron/audit";

    private static final Comparator<AuditRow> BY_TIME = Comparator.comparing(AuditRow::time);

    private final Call call;
    private final Supplier<List<NodeWarnings>> warnings;
    private final int limit;
    private final boolean all;
    private final PriorityQueue<Found> found =
            new PriorityQueue<>(
                    Comparator.comparingLong(Found::timeMs).thenComparingLong(Found::offset));
    private boolean cut;
    private boolean mayCreate = true;

    private record Found(long timeMs, long offset, AuditRow row) {}

    /**
     * Prepares one listing.
     *
     * @param all true = also logins, readers, and requests that changed nothing
     */
    public AuditTrail(Call call, int limit, boolean all) {
        this(call, limit, all, () -> ClientTools.of(call.admin()).causes().warnings());
    }

    AuditTrail(Call call, int limit, boolean all, Supplier<List<NodeWarnings>> warnings) {
        if (limit < 1) {
            throw OperationFailure.usage("--limit must be at least 1", "hadron cluster audit");
        }
        this.call = call;
        this.warnings = warnings;
        this.limit = Math.min(limit, MOST);
        this.all = all;
    }

    /** Makes the listing leave a cluster without the stream as it is. */
    public AuditTrail withoutCreating() {
        mayCreate = false;
        return this;
    }

    /**
     * Returns the newest entries, the oldest of them first. Creates the stream only for {@code
     * all}.
     */
    public Report<List<AuditRow>> newest() {
        List<AuditRow> losses = losses(Instant.MIN);
        try {
            if (!(all && mayCreate) && !exists()) {
                return withoutStream(losses);
            }
            requireLeader();
            List<Message> records = new Peek(call, STREAM, null).newest(all ? limit + 1 : MOST);
            records.forEach(this::add);
            cut |= records.size() >= MOST;
            return withBacklogs(report(losses));
        } catch (HadronException | OperationFailure e) {
            return report(losses)
                    .withNoteIf(true, "Changes and refusals are left out: " + e.getMessage());
        }
    }

    /**
     * Returns the entries since a time. The report has a failure if the stream cannot be read.
     *
     * @param from a time, a duration before now, or {@code first}
     */
    public Report<List<AuditRow>> since(String from) {
        StartAt start = Starts.parse(call, "--from", from);
        if (start instanceof StartAt.Offset || start instanceof StartAt.Latest) {
            throw OperationFailure.usage(
                    "--from takes a time, a duration or first", "hadron cluster audit --from 1h");
        }
        Instant since = start instanceof StartAt.Time(Instant time) ? time : Instant.EPOCH;
        List<AuditRow> losses = losses(since);
        try {
            if (!mayCreate && !exists()) {
                return withoutStream(losses);
            }
            requireLeader();
            new Peek(call, STREAM, null)
                    .from(
                            start,
                            record -> {
                                // A node that was cut off writes old records late.
                                if (record.timestamp() >= since.toEpochMilli()) {
                                    add(record);
                                }
                                return true;
                            });
            return withBacklogs(report(losses));
        } catch (HadronException | OperationFailure e) {
            return report(losses)
                    .withNoteIf(true, "Changes and refusals are missing.")
                    .withFailure(e);
        }
    }

    private boolean exists() {
        return call.admin().get("Stream", "_hadron", "").stream()
                .anyMatch(stream -> stream.ref().name().equals("audit"));
    }

    private Report<List<AuditRow>> withoutStream(List<AuditRow> losses) {
        String advice =
                mayCreate
                        ? "Start it with: hadron cluster audit --all"
                        : "Reading the stream " + STREAM + " starts it.";
        return report(losses)
                .withNoteIf(true, "This cluster has no audit trail of changes yet. " + advice);
    }

    /** A stream on a full disk can be read, and would look complete. */
    private Report<List<AuditRow>> withBacklogs(Report<List<AuditRow>> report) {
        List<String> causes = new ArrayList<>();
        try {
            for (NodeWarnings node : warnings.get()) {
                if (!node.silence().isEmpty()) {
                    causes.add("node " + node.node() + " does not answer");
                }
                node.warnings().stream()
                        .filter(warning -> warning.cause() == WarningCause.AUDIT_UNWRITTEN)
                        .forEach(warning ->
                                causes.add("node " + node.node() + ": " + warning.text()));
            }
        } catch (HadronException e) {
            causes.add(e.fault().message());
        }
        return report.withNoteIf(
                !causes.isEmpty(),
                "The newest records may be missing: "
                        + String.join("; ", causes)
                        + ". See: hadron doctor");
    }

    private List<AuditRow> losses(Instant since) {
        return call.admin().audit(limit).stream()
                .filter(entry -> !entry.time().isBefore(since))
                .map(AuditRow::of)
                .toList();
    }

    /** Returns true if the stream has lost the majority of its replicas. */
    public static boolean isUnavailable(ClusterStatus status) {
        return status.groups().troubles().stream()
                .filter(trouble -> trouble.group().equals("SPC " + STREAM + "/0"))
                .anyMatch(trouble -> trouble.state().equals("unavailable"));
    }

    /** A read would wait for the whole timeout. */
    private void requireLeader() {
        if (isUnavailable(call.admin().status())) {
            throw new OperationFailure(
                    FailureKind.UNAVAILABLE,
                    STREAM + " has no leader",
                    "start its nodes again; hadron cluster status names them");
        }
    }

    private void add(Message record) {
        AuditRow row = AuditRow.of(data(record));
        if (all || !row.isRoutine()) {
            found.add(new Found(record.timestamp(), record.offset(), row));
            keep(limit);
        }
    }

    private void keep(int most) {
        while (found.size() > most) {
            found.remove();
            cut = true;
        }
    }

    /** Records of the stream never displace a loss. */
    private Report<List<AuditRow>> report(List<AuditRow> losses) {
        keep(limit - losses.size());
        List<AuditRow> rows = new ArrayList<>(losses);
        while (!found.isEmpty()) {
            rows.add(found.remove().row());
        }
        if (rows.size() > losses.size()) {
            rows.sort(BY_TIME);
        }
        return Report.of(rows)
                .withNoteIf(
                        cut,
                        "Older records are left out. See more with --from and --limit, or all with: hadron peek "
                                + STREAM
                                + " --count N");
    }

    private static JsonNode data(Message record) {
        try {
            return Json.parse(
                    new String(Objects.requireNonNull(record.value()), StandardCharsets.UTF_8));
        } catch (JsonProcessingException e) {
            throw new OperationFailure(
                    FailureKind.FAILED,
                    "offset " + record.offset() + " of " + STREAM + " is not JSON",
                    "look at it with: hadron peek " + STREAM + " --from " + record.offset(),
                    e);
        }
    }
}
