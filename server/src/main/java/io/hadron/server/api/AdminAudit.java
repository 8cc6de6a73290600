package io.hadron.server.api;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.model.ControlGroup;
import io.hadron.core.model.Names;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.SchemaObject;
import io.hadron.proto.wire.DelayedRequest;
import io.hadron.proto.wire.GroupSeekRequest;
import io.hadron.proto.wire.PipelineOrderRequest;
import io.hadron.proto.wire.TaskReportKind;
import io.hadron.proto.wire.TrimRequest;
import io.hadron.server.audit.Orders;
import java.util.Locale;

/** The arguments of {@link AdminOperations}, in the words of the audit trail. */
final class AdminAudit {
    private AdminAudit() {}

    static AuditSubject deletion(ChangeSet changes) {
        return new AuditSubject(changes.deletes().stream().map(ObjectRef::toString).toList(), "");
    }

    static String trim(TrimRequest trim, MetadataView view) {
        return partition(trim.getGroup(), view)
                + ", before "
                + trim.getBefore()
                + (holdsDeadLetters(trim.getGroup(), view) ? ", dead letters" : "");
    }

    static String purge(TrimRequest trim, MetadataView view) {
        return holdsDeadLetters(trim.getGroup(), view) ? Orders.PURGE : "";
    }

    static String cancellation(DelayedRequest one, MetadataView view) {
        return partition(one.getGroup(), view) + ", offset " + one.getOffset();
    }

    static String seek(GroupSeekRequest seek) {
        return (seek.getPartition() < 0 ? "" : "partition " + seek.getPartition() + ", ")
                + "to "
                + AuditSubject.start(seek.getStart())
                + (seek.getDropDelayed() ? ", drops delayed messages" : "");
    }

    static String order(PipelineOrderRequest order, MetadataView view) {
        return command(order) + ", " + partition(order.getAt().getGroup(), view) + instances(order);
    }

    private static String command(PipelineOrderRequest order) {
        return switch (order.getOrder()) {
            case ORDER_RETRY_LATEST -> "retry --latest";
            case ORDER_RERUN_LATEST -> "rerun --latest";
            case ORDER_CANCEL, ORDER_COMPENSATE ->
                    order.getAbandon() ? "cancel --abandon" : "cancel";
            case ORDER_RESOLVE ->
                    "resolve "
                            + Names.quoted(order.getStage())
                            + (order.hasIndex() ? " --index " + order.getIndex() : "")
                            + (order.getResult().getKind() == TaskReportKind.TASK_REJECT
                                    ? " --reject"
                                    : " --outputs");
            case ORDER_RETRY,
                    ORDER_RERUN,
                    ORDER_REDRIVE,
                    ORDER_PAUSE,
                    ORDER_RESUME,
                    ORDER_MISSING,
                    UNRECOGNIZED ->
                    order.getOrder().name().replace("ORDER_", "").toLowerCase(Locale.ROOT);
        };
    }

    private static String instances(PipelineOrderRequest order) {
        return switch (order.getOrder()) {
            case ORDER_PAUSE, ORDER_RESUME, ORDER_MISSING, UNRECOGNIZED -> "";
            case ORDER_RETRY,
                    ORDER_RETRY_LATEST,
                    ORDER_CANCEL,
                    ORDER_COMPENSATE,
                    ORDER_RESOLVE,
                    ORDER_REDRIVE,
                    ORDER_RERUN,
                    ORDER_RERUN_LATEST ->
                    order.getAllParked() ? ", all parked" : ", offset " + order.getOffset();
        };
    }

    private static boolean holdsDeadLetters(long controlGroup, MetadataView view) {
        SchemaObject stream = AuditSubject.streamOf(controlGroup, view);
        return stream != null
                && DataOrders.ownersOfLetters(view, stream.ref()).findAny().isPresent();
    }

    private static String partition(long controlGroup, MetadataView view) {
        ControlGroup group = AuditSubject.find(controlGroup, view);
        return "partition " + (group == null ? "?" : group.partition());
    }
}
