package io.hadron.operations.tier;

import io.hadron.client.HadronException;
import io.hadron.client.admin.ObjectInfo;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.admin.TierCalls;
import io.hadron.core.fields.StreamFields;
import io.hadron.operations.Call;
import io.hadron.operations.DocumentViews;
import io.hadron.operations.Figures;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.Report;
import io.hadron.proto.ErrorCode;
import java.util.List;

/** The status of tiered streams. It comes from their leaders, and never from the bucket. */
public final class TierOverview {

    private TierOverview() {}

    /** Lists the partitions of a stream, or without one those of a namespace; empty = all. */
    public static Report<List<TierPartition>> of(Call call, String namespace, String stream) {
        List<TierPartition> rows =
                partitions(call, namespace, stream).stream().map(TierPartition::of).toList();
        return Report.of(rows)
                .withNoteIf(
                        rows.isEmpty(),
                        (stream.isEmpty() ? "No stream is" : stream + " is not")
                                + " tiered; retention.local turns tiering on.");
    }

    /**
     * Returns why a leader still holds records beyond {@code retention.local}; empty = none does.
     */
    public static String unsettled(Call call, ObjectInfo stream) {
        String name = stream.ref().namespace() + "/" + stream.ref().name();
        if (!DocumentViews.of(stream).spec().has(StreamFields.LOCAL)) {
            throw notTiered(name);
        }
        List<TierCalls.Partition> all = partitions(call, "", name);
        if (all.isEmpty()) {
            return "its retention.local has not reached every node";
        }
        List<TierCalls.Partition> open =
                all.stream().filter(row -> row.local() == null || !row.local().settled()).toList();
        if (open.isEmpty()) {
            return "";
        }
        TierCalls.Partition worst =
                open.stream()
                        .filter(row -> !row.problem().isEmpty())
                        .findFirst()
                        .orElse(open.getFirst());
        return "partition "
                + worst.index()
                + (open.size() == 1 ? "" : " (and " + Figures.count(open.size() - 1L) + " more)")
                + ": "
                + reason(worst);
    }

    private static String reason(TierCalls.Partition row) {
        TierCalls.Local local = row.local();
        if (local == null || !row.problem().isEmpty()) {
            return row.problem();
        }
        return local.pendingBytes() > 0
                ? Figures.size(local.pendingBytes()) + " are not uploaded yet"
                : "uploaded records have not left the disk yet";
    }

    static List<TierCalls.Partition> partitions(Call call, String namespace, String stream) {
        try {
            return ClientTools.of(call.admin()).tier().status(namespace, stream);
        } catch (HadronException e) {
            if (e.code() != ErrorCode.UNKNOWN_METHOD) {
                throw e;
            }
            throw OperationFailure.failed(
                    "this node is too old for tiered storage",
                    "install the new version on every node, then run: hadron cluster upgrade");
        }
    }

    static OperationFailure notTiered(String stream) {
        return OperationFailure.usage(
                stream + " is not tiered: it has no retention.local",
                "add retention.local to the stream's document, and apply it");
    }
}
