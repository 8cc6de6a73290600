package io.hadron.operations.connector;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.client.StartAt;
import io.hadron.client.admin.GroupInfo;
import io.hadron.client.admin.SeekOptions;
import io.hadron.client.admin.SeekResult;
import io.hadron.core.model.Names;
import io.hadron.core.model.Owned;
import io.hadron.operations.Call;
import io.hadron.operations.ObjectNames;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.Report;
import io.hadron.operations.work.Document;
import io.hadron.operations.work.SourceReset;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Steers connectors. Each order may be repeated, and answers with the new status. */
public final class ConnectorOrders {
    /** An order that can go to one connector or to all. */
    @FunctionalInterface
    public interface Order {
        ObjectNode give(Call call, Document connector);
    }

    private ConnectorOrders() {}

    /** Gives an order to each connector of one namespace. */
    public static Report<List<ObjectNode>> toAll(Call call, String namespace, Order order) {
        ObjectNames.check("namespace", namespace, Names.namespaceProblem(namespace));
        List<Document> all = ConnectorOperations.all(call, namespace);
        return ConnectorOperations.each(all, connector -> order.give(call, connector))
                .withNoteIf(all.isEmpty(), "The namespace " + namespace + " has no connectors.");
    }

    public static ObjectNode pause(Call call, Document connector) {
        return steer(call, connector, call.admin()::pause);
    }

    public static ObjectNode resume(Call call, Document connector) {
        return steer(call, connector, call.admin()::resume);
    }

    /** The group that the status shows comes last, so half an order never looks complete. */
    private static ObjectNode steer(
            Call call, Document connector, Function<String, GroupInfo> order) {
        Queues queues = new Queues(call, connector);
        Stream.of(connector.owned(Owned.TASKS), connector.group())
                .distinct()
                .map(order)
                .forEachOrdered(queues::complete);
        return ConnectorOperations.status(call, connector);
    }

    /** Runs the parked tasks from their checkpoints, and sends the parked records again. */
    public static ObjectNode retry(Call call, Document connector) {
        ObjectNode moved = new Unparking(call, connector, false).run();
        if (connector.spec().stage() != null) {
            call.say(
                    connector.name()
                            + " handles a stage. Its parked instances need: hadron pipeline retry");
        }
        return ConnectorOperations.status(call, connector).setAll(moved);
    }

    /**
     * Drops the parked files and records. Tasks that the connector cannot do without are retried.
     */
    public static ObjectNode discard(Call call, Document connector) {
        ConnectorOperations.refuseStage(connector);
        ObjectNode moved = new Unparking(call, connector, true).run();
        if (moved.path("retried").asLong() > 0) {
            call.say(
                    "Tasks that may list the input or follow a shard were retried instead. Only a reset drops them.");
        }
        return ConnectorOperations.status(call, connector).setAll(moved);
    }

    /** Moves a sink in its input, or starts a source afresh. */
    public static ObjectNode reset(Call call, Document connector, StartAt start) {
        ConnectorOperations.refuseStage(connector);
        if (start instanceof StartAt.Offset) {
            throw OperationFailure.usage(
                    "a connector cannot be reset to an offset",
                    "use first, latest, or a time such as 2026-01-31T08:00:00Z");
        }
        if (connector.owns(Owned.INPUT)) {
            SeekResult result = call.admin().seek(connector.group(), start, SeekOptions.defaults());
            result.warnings().forEach(warning -> call.say("warning: " + warning));
            new Queues(call, connector).complete(result.group());
        } else {
            SourceReset.reset(call.client(), connector.namespace(), connector.name(), start);
        }
        return ConnectorOperations.describe(call, connector.ref());
    }
}
