package io.hadron.browser;

import static org.junit.jupiter.api.Assumptions.abort;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Playwright;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The one browser of all tests. Chromium and Node.js are the machine's own: nothing is downloaded.
 */
final class Chromium {
    private static final List<String> FLAGS =
            List.of(
                    "--disable-gpu",
                    "--disable-quic",
                    "--no-first-run",
                    "--disable-background-networking",
                    "--disable-component-update",
                    "--disable-sync",
                    "--disable-lcd-text",
                    "--font-render-hinting=none");

    private static @Nullable Browser browser;

    private Chromium() {}

    /** Returns the browser, or skips the test on a machine that lacks it. */
    static synchronized Browser shared() {
        if (browser == null) {
            Path chromium = program("chromium", "HADRON_TEST_CHROMIUM");
            Path node = program("node", "PLAYWRIGHT_NODEJS_PATH");
            Map<String, String> environment =
                    Map.of(
                            "PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD",
                            "1",
                            "PLAYWRIGHT_NODEJS_PATH",
                            node.toString());
            Playwright playwright =
                    Playwright.create(new Playwright.CreateOptions().setEnv(environment));
            Runtime.getRuntime().addShutdownHook(new Thread(playwright::close, "close-chromium"));
            browser =
                    playwright
                            .chromium()
                            .launch(
                                    new BrowserType.LaunchOptions()
                                            .setExecutablePath(chromium)
                                            .setArgs(FLAGS));
        }
        return browser;
    }

    private static Path program(String name, String variable) {
        String named = System.getenv(variable);
        if (named != null) {
            return Path.of(named);
        }
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .map(folder -> Path.of(folder, name))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseGet(
                        () -> abort(name + " is not on the PATH; install it, or set " + variable));
    }
}
