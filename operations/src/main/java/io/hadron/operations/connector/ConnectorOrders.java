package io.hadron.operations.connector;

import io.hadron.client.StartAt;
import io.hadron.client.admin.GroupInfo;
import io.hadron.client.admin.SeekOptions;
import io.hadron.client.admin.SeekResult;
import io.hadron.core.model.Names;
import io.hadron.core.model.Owned;
import io.hadron.operations.Call;
import io.hadron.operations.Deadline;
import io.hadron.operations.ObjectNames;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.Report;
import io.hadron.operations.work.Document;
import io.hadron.operations.work.SourceReset;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Stream;

/** Steers connectors. Each order may be repeated, and answers with the new status. */
public final class ConnectorOrders {
    /** An order that can go to one connector or to all. */
    @FunctionalInterface
    public interface Order {
        /** Returns the parked work that the order has moved, if it is such an order. */
        Optional<Unparked> act(Call call, Document connector);

        /** Waits until the workers have obeyed. */
        default void settle(Call call, Document connector, Deadline deadline) {}

        /** Acts, and returns the new status. */
        default ConnectorRow give(Call call, Document connector) {
            Unparked moved = act(call, connector).orElse(null);
            settle(call, connector, Deadline.after(SETTLING));
            return ConnectorOperations.status(call, connector, moved);
        }
    }

    private static final Duration SETTLING = Duration.ofSeconds(2);

    public static final Order DESCRIBE = (_, _) -> Optional.empty();
    public static final Order PAUSE = new Pause();
    public static final Order RESUME =
            (call, connector) ->
                    steer(call, connector, call.admin()::resume, groups(connector).reversed());

    private static final class Pause implements Order {
        private static final Duration LOOK = Duration.ofMillis(50);

        @Override
        public Optional<Unparked> act(Call call, Document connector) {
            return steer(call, connector, call.admin()::pause, groups(connector));
        }

        /** A sink has fetched records ahead. Its workers leave the group after their last write. */
        @Override
        public void settle(Call call, Document connector, Deadline deadline) {
            while (connector.owns(Owned.INPUT)
                    && call.admin().group(connector.group()).partitions().stream()
                            .anyMatch(partition -> !partition.members().isEmpty())) {
                if (deadline.isOver() || Thread.currentThread().isInterrupted()) {
                    call.say(
                            connector.name()
                                    + " is paused, but a worker may still finish its calls.");
                    return;
                }
                LockSupport.parkNanos(LOOK.toNanos());
            }
        }
    }

    private ConnectorOrders() {}

    /**
     * Gives an order to each connector of one namespace. Statuses are slow, so they are read
     * afterwards.
     */
    public static Report<List<ConnectorRow>> toAll(Call call, String namespace, Order order) {
        ObjectNames.check("namespace", namespace, Names.namespaceProblem(namespace));
        List<Document> all = ConnectorOperations.all(call, namespace);
        Map<String, Unparked> moved = new HashMap<>();
        Function<Document, String> act =
                connector -> {
                    order.act(call, connector).ifPresent(work -> moved.put(connector.name(), work));
                    return connector.name();
                };
        Sweep sweep = new Sweep(call, call::say);
        Set<String> names = Set.copyOf(sweep.each(all, act, act));
        List<Document> reached = all.stream().filter(each -> names.contains(each.name())).toList();
        Deadline settled = Deadline.after(SETTLING);
        Function<Document, Document> settle =
                connector -> {
                    order.settle(call, connector, settled);
                    return connector;
                };
        sweep.each(reached, settle, settle);
        List<ConnectorRow> rows =
                ConnectorOperations.read(
                        call, reached, sweep, Deadline.after(call.timeout()), moved);
        return sweep.report(rows)
                .withNoteIf(all.isEmpty(), "The namespace " + namespace + " has no connectors.");
    }

    public static ConnectorRow pause(Call call, Document connector) {
        return PAUSE.give(call, connector);
    }

    public static ConnectorRow resume(Call call, Document connector) {
        return RESUME.give(call, connector);
    }

    /** The tasks are paused first and resumed last, so half an order shows as a pause. */
    private static List<String> groups(Document connector) {
        return Stream.of(connector.owned(Owned.TASKS), connector.group()).distinct().toList();
    }

    private static Optional<Unparked> steer(
            Call call, Document connector, Function<String, GroupInfo> order, List<String> groups) {
        groups.stream().map(order).forEachOrdered(new Queues(call, connector)::complete);
        return Optional.empty();
    }

    public static ConnectorRow retry(Call call, Document connector) {
        return retry(false).give(call, connector);
    }

    /**
     * Returns the order that runs the parked tasks from their checkpoints, and sends the parked
     * records again.
     *
     * @param outOfOrder whether a sink also sends records that later ones of their key have passed
     */
    public static Order retry(boolean outOfOrder) {
        Unparking.Purpose purpose =
                outOfOrder ? Unparking.Purpose.RETRY_OUT_OF_ORDER : Unparking.Purpose.RETRY;
        return (call, connector) -> unpark(call, connector, purpose);
    }

    private static Optional<Unparked> unpark(
            Call call, Document connector, Unparking.Purpose purpose) {
        Unparked moved = new Unparking(call, connector, purpose).run();
        if (connector.spec().stage() != null) {
            call.say(
                    connector.name()
                            + " handles a stage. Its parked instances need: hadron pipeline retry");
        }
        return Optional.of(moved);
    }

    /**
     * Drops the parked files and records. Tasks that the connector cannot do without are retried.
     */
    public static ConnectorRow discard(Call call, Document connector) {
        ConnectorOperations.refuseStage(connector);
        Unparked moved = new Unparking(call, connector, Unparking.Purpose.DISCARD).run();
        if (moved.retried() > 0) {
            call.say(
                    "Tasks that may list the input or follow a shard were retried instead. Only a reset drops them.");
        }
        return ConnectorOperations.status(call, connector, moved);
    }

    /** Moves a sink in its input, or starts a source afresh. */
    public static ConnectorRow reset(Call call, Document connector, StartAt start) {
        return reset(call, connector, start, false);
    }

    /**
     * @param dropDelayed whether a sink also skips the delayed messages before the new position
     */
    public static ConnectorRow reset(
            Call call, Document connector, StartAt start, boolean dropDelayed) {
        ConnectorOperations.refuseStage(connector);
        if (start instanceof StartAt.Offset) {
            throw OperationFailure.usage(
                    "a connector cannot be reset to an offset",
                    "use first, latest, or a time such as 2026-01-31T08:00:00Z");
        }
        if (connector.owns(Owned.INPUT)) {
            SeekResult result =
                    call.admin()
                            .seek(
                                    connector.group(),
                                    start,
                                    SeekOptions.defaults().withDropDelayed(dropDelayed));
            result.warnings().forEach(warning -> call.say("warning: " + warning));
            new Queues(call, connector).complete(result.group());
        } else {
            SourceReset.reset(call.client(), connector.namespace(), connector.name(), start);
        }
        return ConnectorOperations.describe(call, connector.ref());
    }
}
