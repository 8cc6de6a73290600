package io.hadron.server.api.node;

import io.hadron.core.model.AuditRecord;
import io.hadron.proto.wire.AuditEntry;
import io.hadron.proto.wire.AuditResponse;
import java.util.Collection;
import java.util.Locale;

/** Answers with the audit log: actions that may have lost data. */
final class LossAuditAnswer {
    private LossAuditAnswer() {}

    /**
     * The newest records, in order of time.
     *
     * @param limit 0 = all
     */
    static AuditResponse of(Collection<AuditRecord> kept, int limit) {
        int wanted = limit <= 0 ? kept.size() : Math.min(limit, kept.size());
        AuditResponse.Builder response = AuditResponse.newBuilder();
        kept.stream()
                .skip(kept.size() - wanted)
                .forEach(record -> response.addEntries(entry(record)));
        return response.build();
    }

    private static AuditEntry entry(AuditRecord record) {
        String action = record.action().name().toLowerCase(Locale.ROOT).replace('_', '-');
        return AuditEntry.newBuilder()
                .setVersion(record.version())
                .setTimeMs(record.timeMs())
                .setAction(action)
                .setBy(by(record.action()))
                .setText(record.text())
                .setReason(record.reason())
                .build();
    }

    private static String by(AuditRecord.Action action) {
        return switch (action) {
            case FORCED_RECOVERY,
                    NODE_REMOVED_WITH_LOSS,
                    FEATURE_LEVEL_RAISED,
                    MAINTENANCE,
                    PROMOTION,
                    FORCED_PROMOTION,
                    TIER_LOSS_ACCEPTED ->
                    "operator";
            case RESUMED_WITHOUT_UNSYNCED, RESUMED_AFTER_TORN_WRITE, MIRROR_INCOMPLETE -> "node";
            case HEALING_BEGAN, HEALING_KEPT_NODE, HEALING_CALLED_OFF, HEALING_REMOVED_NODE ->
                    "cluster";
        };
    }
}
