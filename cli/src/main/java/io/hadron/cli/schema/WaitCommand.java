package io.hadron.cli.schema;

import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Reminder;
import io.hadron.cli.session.Session;
import io.hadron.client.HadronException;
import io.hadron.client.admin.ClusterStatus;
import io.hadron.client.admin.GroupInfo;
import io.hadron.client.admin.ObjectRef;
import io.hadron.operations.FailureKind;
import io.hadron.operations.Json;
import io.hadron.operations.OperationFailure;
import java.time.Duration;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "wait",
        description = {
            "Wait until an object or the cluster is ready, or an object is deleted.",
            "hadron wait Stream/shop/orders --for ready --timeout 60s; hadron wait cluster --for whole.",
            "Ends with exit code 5 when the time is over."
        })
public final class WaitCommand extends CliCommand {
    private static final long PAUSE_MS = 100;

    /** The state to wait for. */
    enum WantedState {
        READY,
        /** Every control group of the cluster has all replicas, so that any node may fail. */
        WHOLE,
        DELETED
    }

    @Parameters(
            paramLabel = "KIND/NS/NAME | cluster",
            description = "Object to wait for, or the whole cluster.")
    private String object = "";

    @Option(
            names = "--for",
            paramLabel = "ready|whole|deleted",
            defaultValue = "ready",
            description =
                    "State to wait for (default: ready). A cluster is whole when all replicas"
                            + " are in sync.")
    private WantedState wanted = WantedState.READY;

    @Override
    protected int run(Session session) throws Exception {
        boolean cluster = object.equalsIgnoreCase("cluster");
        if (cluster && wanted == WantedState.DELETED) {
            throw OperationFailure.usage("a cluster cannot be deleted", "hadron wait cluster");
        }
        if (!cluster && wanted == WantedState.WHOLE) {
            throw OperationFailure.usage(
                    "only a cluster can be whole", "hadron wait cluster --for whole");
        }
        ObjectRef ref = cluster ? null : session.names().parse(object);
        String what = ref == null ? "cluster" : ref.toString();
        long start = System.nanoTime();
        Duration timeout = session.timeout();
        String last = "no node has answered yet";
        Reminder reminder = new Reminder(session);
        while (true) {
            try {
                String missing =
                        ref == null ? missing(session.admin().status()) : missing(session, ref);
                if (missing.isEmpty()) {
                    return done(session, what, Duration.ofNanos(System.nanoTime() - start));
                }
                last = missing;
            } catch (OperationFailure | HadronException e) {
                last = patience(e);
            }
            reminder.waiting("Waiting for " + what + ": " + last);
            if (System.nanoTime() - start > timeout.toNanos()) {
                throw new OperationFailure(
                        FailureKind.UNAVAILABLE,
                        object
                                + " is not "
                                + word()
                                + " after "
                                + timeout.toSeconds()
                                + " s: "
                                + last,
                        "wait longer with --timeout; hadron cluster status shows the nodes");
            }
            Thread.sleep(PAUSE_MS);
        }
    }

    /** Returns the message of a temporary failure. Throws the failure if waiting cannot help. */
    private static String patience(RuntimeException failure) {
        boolean heals =
                switch (failure) {
                    case OperationFailure known -> known.kind() == FailureKind.UNAVAILABLE;
                    case HadronException remote -> remote.retryable();
                    default -> false;
                };
        if (!heals) {
            throw failure;
        }
        return String.valueOf(failure.getMessage());
    }

    private String word() {
        return wanted.name().toLowerCase(Locale.ROOT);
    }

    private String missing(ClusterStatus status) {
        if (!status.ready()) {
            return "it is not ready yet";
        }
        int lacking = status.groups().underReplicated();
        return wanted == WantedState.WHOLE && lacking > 0
                ? lacking + " control groups lack a replica"
                : "";
    }

    /** Returns what is still missing; empty = the state is reached. */
    private String missing(Session session, ObjectRef ref) {
        boolean exists = !session.admin().get(ref.kind(), ref.namespace(), ref.name()).isEmpty();
        if (wanted == WantedState.DELETED) {
            return exists ? "it exists" : "";
        }
        if (!exists) {
            return "it does not exist";
        }
        return switch (ref.kind()) {
            case "Stream" -> missingPartitions(session, ref);
            case "Group" -> missingControllers(session, ref.namespace() + "/" + ref.name());
            case "Pipeline" ->
                    session
                            .admin()
                            .pipelines()
                            .describe(ref.namespace() + "/" + ref.name())
                            .unanswered()
                            .values()
                            .stream()
                            .findFirst()
                            .orElse("");
            default -> "";
        };
    }

    private static String missingPartitions(Session session, ObjectRef stream) {
        long without =
                session.admin().describe(stream).partitions().stream()
                        .filter(p -> !p.serving())
                        .count();
        return without == 0 ? "" : without + " partitions have no leader or no majority";
    }

    private static String missingControllers(Session session, String group) {
        GroupInfo info = session.admin().group(group);
        String stream = info.stream().substring(info.stream().indexOf('/') + 1);
        return info.isComplete()
                ? missingPartitions(session, new ObjectRef("Stream", info.namespace(), stream))
                : "not all partitions serve it yet";
    }

    private int done(Session session, String what, Duration took) {
        session.output()
                .object(
                        Json.object()
                                .put("object", what)
                                .put("state", word())
                                .put("seconds", took.toMillis() / 1000.0),
                        node -> what + " is " + word() + ".\n");
        return ExitCode.OK;
    }
}
