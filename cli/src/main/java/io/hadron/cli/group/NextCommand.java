package io.hadron.cli.group;

import io.hadron.cli.data.RecordForm;
import io.hadron.cli.output.RowPrinter;
import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Patience;
import io.hadron.cli.session.Session;
import io.hadron.client.Delivery;
import io.hadron.core.model.DurationText;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.data.RecordPreview;
import io.hadron.operations.group.NextMessage;
import io.hadron.operations.group.Verdict;
import java.time.Duration;
import java.util.Objects;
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
        Verdict verdict = verdict();
        RowPrinter<RecordPreview> rows = form.printer(session);
        String result;
        try (NextMessage next = new NextMessage(session, session.group(group))) {
            Delivery message = take(session, next);
            try (rows) {
                form.write(rows, message);
            }
            result = next.settle(message, verdict);
        }
        session.say(result);
        return ExitCode.OK;
    }

    private Verdict verdict() {
        if (ack) {
            return new Verdict.Ack();
        }
        if (nack != null) {
            return new Verdict.Nack(delay());
        }
        return reject != null ? new Verdict.Reject(reject) : new Verdict.Release();
    }

    private Duration delay() {
        if (nack == null || nack.isEmpty()) {
            return Duration.ZERO;
        }
        String advice = "for instance hadron group next GROUP --nack 30s";
        try {
            Duration delay = DurationText.parseOption(nack);
            if (delay.compareTo(LONGEST_DELAY) > 0) {
                throw OperationFailure.usage("--nack delays for at most 49 days", advice);
            }
            return delay;
        } catch (IllegalArgumentException e) {
            throw new OperationFailure(FailureKind.USAGE, "--nack: " + e.getMessage(), advice, e);
        }
    }

    private Delivery take(Session session, NextMessage next) {
        Duration wait = Objects.requireNonNullElse(session.options().timeout(), WAIT);
        try (Patience patience = new Patience(session.env(), "Waiting for a message of " + group)) {
            return next.take(wait);
        }
    }
}
