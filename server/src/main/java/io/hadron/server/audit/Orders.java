package io.hadron.server.audit;

import io.hadron.proto.wire.FieldChange;
import io.hadron.proto.wire.PipelineOrder;
import java.util.List;
import java.util.Locale;

/**
 * Names the command behind a request. Many commands share one request: a connector is paused
 * through its groups, and a job is submitted by an apply. The node works the name out itself, so it
 * holds for every client and protocol.
 */
public final class Orders {
    /** A trim of a stream that holds dead letters. */
    public static final String PURGE = "dlq purge";

    private Orders() {}

    /** Returns the words after {@code hadron}, or an empty text for a request that is no order. */
    static String of(AuditEvent event) {
        String object = event.objects().isEmpty() ? "" : event.objects().getFirst();
        String kind = kindOf(object);

        boolean done = event.type() == AuditEvent.Type.CHANGE;
        String words = event.method().toLowerCase(Locale.ROOT).replace('_', ' ');
        String given = event.order().isEmpty() ? words : event.order();
        return switch (event.method()) {
            // An apply that has changed nothing has only its objects.
            case "APPLY" ->
                    event.order().isEmpty() && done ? applied(object, "", List.of()) : given;
            case "GROUP_PAUSE", "GROUP_RESUME" ->
                    kind.isEmpty() ? words : words.replace("group", kind);
            case "GROUP_SEEK" -> kind.equals("connector") ? "connector reset" : words;
            case "GROUP_CANCEL" -> "group delayed --cancel";
            case "KAFKA_GROUP_SEEK" -> "group seek";
            case "KAFKA_OFFSET_COMMIT" -> done ? "group seek" : "";
            case "KAFKA_GROUP_DELETE", "KAFKA_DELETE_GROUPS" -> "group delete";
            case "TRIM", "PIPELINE_ORDER", "NODE_MODE" -> given;
            case "MAINTENANCE", "REBALANCE", "RECOVER", "UPGRADE" -> "cluster " + words;
            case "SECURITY_UNDO" -> "cluster secure --undo";
            case "PROMOTE" -> "link promote";
            case "TX_STATUS" -> "tx outcome";
            case "USER_PASSWORD" -> "user passwd";
            case "BACKUP_HOLD" -> "backup run";
            case "ACCESS_EXPORT" -> "backup run --with-access";
            case "ACCESS_INSTALL", "PROGRESS_INSTALL" -> "backup restore";
            default -> done ? words : "";
        };
    }

    public static String of(PipelineOrder order) {
        return switch (order) {
            case ORDER_REDRIVE -> "dlq redrive";
            case ORDER_RETRY, ORDER_RETRY_LATEST -> "pipeline retry";
            case ORDER_RERUN, ORDER_RERUN_LATEST -> "pipeline rerun";
            case ORDER_CANCEL, ORDER_COMPENSATE -> "pipeline cancel";
            case ORDER_RESOLVE -> "pipeline resolve";
            case ORDER_PAUSE -> "pipeline pause";
            case ORDER_RESUME -> "pipeline resume";
            case ORDER_MISSING, UNRECOGNIZED -> "";
        };
    }

    public static String ofNodeMode(String mode) {
        return switch (mode.toLowerCase(Locale.ROOT)) {
            case "draining" -> "node drain";
            case "cordoned" -> "node cordon";
            case "active" -> "node uncordon";
            default -> "";
        };
    }

    /**
     * Returns the command behind the change of an object, which is given as {@code
     * Kind/namespace/name}.
     */
    public static String applied(String object, String action, List<FieldChange> fields) {
        boolean created = action.equals("create");
        if (fields.stream()
                .anyMatch(one -> one.getField().equals("metadata.labels.hadron/restoring"))) {
            return "backup restore";
        }
        if (created && fields.stream().anyMatch(one -> one.getField().startsWith("spec.mirror"))) {
            return "link mirror";
        }
        if (action.equals("change") && isSkip(fields)) {
            return "connector skip";
        }
        return switch (kindOf(object)) {
            case "job" -> created ? "job submit" : "apply";
            case "plugin" -> action.equals("delete") ? "apply" : "plugin push";
            case "connector" ->
                    !created && fields.stream().anyMatch(Orders::isReset)
                            ? "connector reset"
                            : "apply";
            default -> "apply";
        };
    }

    private static boolean isSkip(List<FieldChange> fields) {
        return !fields.isEmpty()
                && fields.getFirst().getField().equals("spec.skip")
                && fields.stream().noneMatch(one -> one.getTo().isEmpty());
    }

    /** The command ends the value with its time. */
    private static boolean isReset(FieldChange change) {
        return change.getField().equals("spec.reset") && change.getTo().matches(".*@\\d+");
    }

    private static String kindOf(String object) {
        return object.split("/", -1)[0].toLowerCase(Locale.ROOT);
    }
}
