package io.hadron.cli.group;

import io.hadron.cli.data.RecordForm;
import io.hadron.cli.output.RowStream;
import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Patience;
import io.hadron.cli.session.Session;
import io.hadron.client.Consumer;
import io.hadron.client.Delivery;
import io.hadron.client.HadronException;
import io.hadron.client.admin.GroupInfo;
import io.hadron.core.model.DurationText;
import io.hadron.operations.FailureKind;
import io.hadron.operations.Figures;
import io.hadron.operations.OperationFailure;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "next",
        description = {
            "Take one message of a group, print it, and settle it.",
            "Without an option the message goes back at once, and has used one attempt.",
            "Waits for --timeout (default: 5s)."
        })
final class NextCommand extends CliCommand {
    private static final Duration WAIT = Duration.ofSeconds(5);
    private static final Duration LONGEST_DELAY = Duration.ofDays(49);

    @Parameters(index = "0", paramLabel = "GROUP", description = "[NAMESPACE/]NAME")
    private String group = "";

    @Option(names = "--ack", description = "Finish the message.")
    private boolean ack;

    @Option(
            names = "--nack",
            arity = "0..1",
            paramLabel = "DELAY",
            description = "Deliver it again after the delay (default: the group's back-off).")
    private @Nullable String nack;

    @Option(
            names = "--reject",
            paramLabel = "REASON",
            description =
                    "Give it up. It becomes a dead letter if the group has a stream for them.")
    private @Nullable String reject;

    @Mixin private RecordForm form = new RecordForm();

    @Override
    protected int run(Session session) {
        if ((nack != null && reject != null) || (ack && (nack != null || reject != null))) {
            throw OperationFailure.usage(
                    "--ack, --nack and --reject exclude each other", "use one of them");
        }
        Duration delay = delay();
        RowStream rows = form.open(session);
        GroupInfo info = session.admin().group(session.group(group));
        AtomicReference<Throwable> refusal = new AtomicReference<>();
        String result;
        // Closing the consumer waits for the group's answer.
        try (Consumer consumer =
                session.client()
                        .subscription(info.namespace() + "/" + info.stream())
                        .group(info.name())
                        .maxInFlight(1)
                        .onError((_, error) -> refusal.set(error))
                        .open()) {
            Delivery message = take(session, consumer, info);
            try (rows) {
                form.write(rows, message);
            }
            result =
                    message.stream()
                            + "/"
                            + message.partition()
                            + "/"
                            + message.offset()
                            + " "
                            + settle(message, delay, info);
        }
        if (refusal.get() instanceof HadronException refused) {
            throw refused;
        }
        session.say(result);
        return ExitCode.OK;
    }

    private Duration delay() {
        if (nack == null || nack.isEmpty()) {
            return Duration.ZERO;
        }
        String advice = "for instance hadron group next GROUP --nack 30s";
        try {
            Duration delay = DurationText.parse(nack.matches("[0-9]+") ? nack + "s" : nack);
            if (delay.compareTo(LONGEST_DELAY) > 0) {
                throw OperationFailure.usage("--nack delays for at most 49 days", advice);
            }
            return delay;
        } catch (IllegalArgumentException e) {
            throw new OperationFailure(FailureKind.USAGE, "--nack: " + e.getMessage(), advice, e);
        }
    }

    private Delivery take(Session session, Consumer consumer, GroupInfo info) {
        Duration wait = Objects.requireNonNullElse(session.options().timeout(), WAIT);
        try (Patience patience = new Patience(session.env(), "Waiting for a message of " + group)) {
            Delivery message = consumer.poll(wait);
            if (message == null) {
                throw new OperationFailure(
                        FailureKind.UNAVAILABLE,
                        "no message came within " + Figures.age(wait.toMillis()),
                        info.paused()
                                ? "the group is paused: hadron group resume " + session.group(group)
                                : "wait longer with --timeout, or see hadron group describe "
                                        + session.group(group));
            }
            return message;
        }
    }

    private String settle(Delivery message, Duration delay, GroupInfo info) {
        if (ack) {
            message.ackAndWait();
            return "is acked.";
        }
        if (nack != null) {
            message.nack(delay);
            return "is nacked.";
        }
        if (reject != null) {
            message.reject(reject);
            return info.deadLetter().isEmpty()
                    ? "is rejected and dropped: the group has no dead-letter stream."
                    : "is rejected; see hadron dlq show " + info.namespace() + "/" + info.name();
        }
        return "is back with its group. --ack, --nack or --reject REASON settles it.";
    }
}
