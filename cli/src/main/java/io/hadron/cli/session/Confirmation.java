package io.hadron.cli.session;

import io.hadron.operations.OperationFailure;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/** Asks the user before an action that cannot be undone. Scripts answer with {@code --yes}. */
public final class Confirmation {
    private Confirmation() {}

    /**
     * Asks like {@link #ask}, but fails in scripts without {@code --yes}, since the action loses
     * data.
     */
    public static void require(Session session, boolean yes, String question) {
        if (!yes && !isPersonThere(session.env())) {
            throw OperationFailure.usage(
                    question + " This cannot be undone", "add --yes to confirm");
        }
        ask(session, yes, question);
    }

    private static boolean isPersonThere(Env env) {
        return env.terminals().in() && env.terminals().err();
    }

    /** Asks if a person is at the terminal. Scripts continue without a question. */
    public static void ask(Session session, boolean yes, String question) {
        Env env = session.env();
        if (yes || !isPersonThere(env)) {
            return;
        }
        env.err().print(question + " [y/N] ");
        env.err().flush();
        if (!answer(env).toLowerCase(Locale.ROOT).startsWith("y")) {
            throw OperationFailure.failed("nothing was done", "answer y to confirm, or use --yes");
        }
    }

    private static String answer(Env env) {
        try {
            String line =
                    new BufferedReader(new InputStreamReader(env.in(), StandardCharsets.UTF_8))
                            .readLine();
            return line == null ? "" : line.strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
