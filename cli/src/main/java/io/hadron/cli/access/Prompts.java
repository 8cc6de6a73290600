package io.hadron.cli.access;

import io.hadron.cli.session.Env;
import io.hadron.cli.session.Session;
import io.hadron.core.model.FileText;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Reads passwords: from a terminal without echo, or else as the lines of standard input. */
final class Prompts {
    private static final int MAX_BYTES = 32 << 10;

    private final Env env;

    Prompts(Session session) {
        this.env = session.env();
        if (session.target().isExposed()) {
            session.say("warning: the password goes to " + session.target().url() + " without TLS");
        }
    }

    String user() throws IOException {
        if (!env.terminals().in()) {
            throw OperationFailure.usage(
                    "neither a user nor a token is given", "hadron login --user NAME");
        }
        return Objects.requireNonNullElse(new Terminal(env).ask("User: "), "").strip();
    }

    String password() throws IOException {
        return env.terminals().in() ? hidden("Password: ") : lines(1, "the password").getFirst();
    }

    String newPassword() throws IOException {
        if (!env.terminals().in()) {
            return password();
        }
        String password = hidden("New password: ");
        if (!password.equals(hidden("New password again: "))) {
            throw OperationFailure.failed(
                    "the passwords differ, so nothing was changed", "run the command again");
        }
        return password;
    }

    List<String> oldAndNewPassword() throws IOException {
        return env.terminals().in()
                ? List.of(hidden("Old password: "), newPassword())
                : lines(2, "the old and the new password, each on its own line");
    }

    private String hidden(String prompt) throws IOException {
        String typed = new Terminal(env).askHidden(prompt);
        if (typed == null) {
            throw OperationFailure.failed("no password was typed", "run the command again");
        }
        if (typed.indexOf('\ufffd') >= 0) {
            // All unreadable characters would count as equal.
            throw OperationFailure.usage(
                    "the terminal has sent bytes that are not UTF-8",
                    "set the terminal and the locale to UTF-8");
        }
        return typed;
    }

    /** Ignores empty lines. Spaces belong to the password. */
    private List<String> lines(int count, String wanted) throws IOException {
        String advice = "give it only " + wanted + ", in UTF-8; or run the command on a terminal";
        byte[] bytes = read();
        if (bytes.length > MAX_BYTES) {
            throw OperationFailure.usage("standard input is too long for a password", advice);
        }
        List<String> lines;
        try {
            lines = FileText.decode(bytes).lines().filter(line -> !line.isBlank()).toList();
        } catch (IllegalArgumentException e) {
            throw new OperationFailure(
                    FailureKind.USAGE, "standard input: " + e.getMessage(), advice, e);
        }
        if (lines.size() != count) {
            throw OperationFailure.usage(
                    "lines on standard input: " + lines.size() + ", expected " + count, advice);
        }
        if (lines.getFirst().indexOf(0) >= 0) {
            throw OperationFailure.usage(
                    "standard input has zero bytes, like UTF-16 without a byte-order mark", advice);
        }
        return lines;
    }

    private byte[] read() throws IOException {
        CompletableFuture<Void> reminder =
                CompletableFuture.runAsync(
                        () ->
                                env.err()
                                        .println(
                                                "Reading the password from standard input, up to its end."),
                        CompletableFuture.delayedExecutor(2, TimeUnit.SECONDS));
        try {
            return new BufferedInputStream(env.in()).readNBytes(MAX_BYTES + 1);
        } finally {
            reminder.cancel(false);
        }
    }
}
