package io.hadron.browser;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import io.hadron.cli.HadronCli;
import io.hadron.cli.session.Env;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;

/** A line that the console has copied, to be run by a real shell. */
record PastedLine(String text) {
    /** Prints the arguments and the input that the shell would give to the command. */
    private static final String HADRON = "hadron() { printf '%s\\0' $# \"$@\"; cat; }\n";

    /** Presses a button that copies, and reads the clipboard. */
    static PastedLine of(Locator button) {
        Page page = button.page();
        String clipboard = "(navigator.clipboard ?? window.hiddenClipboard)";
        page.evaluate(clipboard + ".writeText('')");
        button.click();
        return new PastedLine(
                await().pollInSameThread()
                        .atMost(ConsoleNode.PATIENCE)
                        .until(
                                () -> (String) page.evaluate(clipboard + ".readText()"),
                                text -> !text.isEmpty()));
    }

    /** Takes the clipboard API from later pages, as browsers do without TLS. */
    static void hideClipboardApi(Page page) {
        page.addInitScript(
                "window.hiddenClipboard = navigator.clipboard; delete Navigator.prototype.clipboard");
    }

    /** Returns the output. The line must succeed. */
    String run(Map<String, String> variables) throws IOException, InterruptedException {
        ProcessBuilder shell = new ProcessBuilder("sh").redirectErrorStream(true);
        shell.environment().put("no_proxy", "127.0.0.1,localhost");
        shell.environment().putAll(variables);
        Process process = shell.start();
        try (OutputStream script = process.getOutputStream()) {
            script.write(
                    (HADRON + "{\n" + text + "\n} </dev/null\n").getBytes(StandardCharsets.UTF_8));
        }
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), text + "\n" + output);
        return output;
    }

    /**
     * The shell splits the line. The command then runs in this process, which saves a JVM's start.
     */
    void runCommand(Map<String, String> variables) throws IOException, InterruptedException {
        String[] counted = run(variables).split("\0", 2);
        int count = Integer.parseInt(counted[0]);
        String[] words = counted[1].split("\0", count + 1);
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        Env env =
                new Env(
                        new ByteArrayInputStream(words[count].getBytes(StandardCharsets.UTF_8)),
                        output,
                        new PrintStream(output, true, StandardCharsets.UTF_8),
                        variables,
                        Env.Terminals.NONE);
        int code = HadronCli.run(env, Arrays.copyOf(words, count));
        assertEquals(0, code, text + "\n" + output.toString(StandardCharsets.UTF_8));
    }
}
