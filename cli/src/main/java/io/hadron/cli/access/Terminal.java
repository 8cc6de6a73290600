package io.hadron.cli.access;

import io.hadron.cli.session.Env;
import io.hadron.operations.OperationFailure;
import java.io.ByteArrayOutputStream;
import java.io.Console;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Asks the person at the terminal. Java has no console while standard output is redirected; stty
 * hides the input then. An answer is null at the end of the input.
 */
@SuppressWarnings("SystemConsoleNull") // Java 25 returns null when a stream is redirected
record Terminal(Env env) {
    @Nullable String ask(String prompt) throws IOException {
        Console console = System.console();
        return console == null ? line(prompt) : console.readLine("%s", prompt);
    }

    @Nullable String askHidden(String prompt) throws IOException {
        Console console = System.console();
        if (console != null) {
            char[] typed = console.readPassword("%s", prompt);
            return typed == null ? null : new String(typed);
        }
        String settings = stty("-g");
        Thread afterSignal = new Thread(() -> stty(settings), "restore-terminal");
        Runtime.getRuntime().addShutdownHook(afterSignal);
        try {
            stty("-echo");
            return line(prompt);
        } finally {
            stty(settings);
            env.err().println();
            Runtime.getRuntime().removeShutdownHook(afterSignal);
        }
    }

    private @Nullable String line(String prompt) throws IOException {
        env.err().print(prompt);
        env.err().flush();
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = env.in().read(); next != '\n'; next = env.in().read()) {
            if (next < 0) {
                return null;
            }
            line.write(next);
        }
        return line.toString(StandardCharsets.UTF_8);
    }

    private static String stty(String argument) {
        String output;
        try {
            Process stty =
                    new ProcessBuilder("stty", argument)
                            .redirectInput(ProcessBuilder.Redirect.INHERIT)
                            .redirectErrorStream(true)
                            .start();
            output =
                    new String(stty.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                            .strip();
            if (stty.onExit().join().exitValue() == 0) {
                return output;
            }
        } catch (IOException e) {
            output = e.getMessage();
        }
        throw OperationFailure.usage(
                "cannot hide the password: " + output,
                "do not redirect the output, or pipe the password in");
    }
}
