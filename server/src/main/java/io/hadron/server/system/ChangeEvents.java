package io.hadron.server.system;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.document.AppliedChange;
import io.hadron.core.cluster.document.CompletedRequest;
import io.hadron.core.model.AuditRecord;
import io.hadron.core.model.JsonText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.TreeSet;

/** Derives the next records of {@code _hadron/events} from the metadata. */
final class ChangeEvents {
    private static final String LOST = "the metadata no longer hold all changes";

    private final MetadataView view;
    private final String source;
    private final long nowMs;
    private final TreeSet<Long> recoveries = new TreeSet<>(List.of(0L));

    /**
     * @param nowMs the timestamp of the records: retention must not delete an old change unread
     */
    ChangeEvents(MetadataView view, String source, long nowMs) {
        this.view = view;
        this.source = source;
        this.nowMs = nowMs;
        view.audit().stream()
                .filter(record -> record.action() == AuditRecord.Action.FORCED_RECOVERY)
                .forEach(record -> recoveries.add(record.version()));
    }

    /** Returns one batch of the records after a position; none if the stream is up to date. */
    List<SystemRecord> after(EventPosition last) {
        Long recovery = recoveries.higher(last.recovery());
        if (recovery != null && recovery <= last.version()) {
            return gap(
                    last,
                    recovery,
                    "the cluster controller was recovered from an older copy; earlier events may describe lost changes");
        }
        List<SystemRecord> records = new ArrayList<>();
        int bytes = 0;
        boolean first = true;
        long seen = last.version();
        for (CompletedRequest request :
                view.changesAfter(last.version() - (last.left() > 0 ? 1 : 0))) {
            if (first && missesChanges(last, request)) {
                return gap(last, request.version() - 1, LOST);
            }
            if (!first && request.previous() > seen) {
                // A busy namespace has lost this change early. The next batch reports the gap.
                return records.isEmpty() ? gap(last, request.version() - 1, LOST) : records;
            }
            first = false;
            seen = request.hasChanges() ? request.version() : seen;
            List<AppliedChange> changes =
                    request.changes().stream()
                            .filter(change -> change.action() != AppliedChange.ChangeAction.NONE)
                            .toList();
            int from = request.version() == last.version() ? changes.size() - last.left() : 0;
            for (int i = from; i < changes.size(); i++) {
                records.add(event(request, changes.get(i), changes.size() - 1 - i));
                bytes += records.getLast().bytes();
                if (bytes >= SystemRecord.BATCH_BYTES) {
                    return records;
                }
            }
        }
        return records;
    }

    private static boolean missesChanges(EventPosition last, CompletedRequest next) {
        if (last.left() > 0) {
            return next.version() != last.version();
        }
        // An entry of an older feature level has no time, and does not name its predecessor.
        return next.previous() > last.version()
                || (last.version() == 0 && next.timeMs() == 0 && next.version() > 1);
    }

    private SystemRecord event(CompletedRequest request, AppliedChange change, int left) {
        String action = change.action().name().toLowerCase(Locale.ROOT);
        JsonText data =
                new JsonText()
                        .put("action", action)
                        .put("object", change.ref().toString())
                        .put("kind", change.ref().kind().text())
                        .put("namespace", change.ref().namespace())
                        .put("name", change.ref().name())
                        .put("id", change.id())
                        .put("revision", change.revision())
                        .put("version", request.version());
        return record(action, position(request.version(), left), data)
                .at(request.timeMs())
                .about(change.ref().toString());
    }

    private List<SystemRecord> gap(EventPosition last, long version, String reason) {
        JsonText data =
                new JsonText()
                        .put("action", "gap")
                        .put("after", last.version())
                        .put("version", version)
                        .put("reason", reason);
        return List.of(record("gap", position(version, 0), data).at(nowMs));
    }

    private EventPosition position(long version, int left) {
        return new EventPosition(version, left, Objects.requireNonNull(recoveries.floor(version)));
    }

    private SystemRecord record(String action, EventPosition position, JsonText data) {
        return SystemRecord.of(
                        "object." + action, source, position.toString(), nowMs, data.toString())
                .with(EventPosition.HEADER, position.toString());
    }
}
