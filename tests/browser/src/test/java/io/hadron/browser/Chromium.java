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
            // The shell has the same engine, and builds no window for each page.
            Path chromium = program("HADRON_TEST_CHROMIUM", "chromium-headless-shell", "chromium");
            Path node = program("PLAYWRIGHT_NODEJS_PATH", "node");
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

    private static Path program(String variable, String... names) {
        String named = System.getenv(variable);
        if (named != null) {
            return Path.of(named);
        }
        List<String> folders =
                List.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator));
        String missing = String.join(" or ", names) + " is not on the PATH";
        return Stream.of(names)
                .flatMap(name -> folders.stream().map(folder -> Path.of(folder, name)))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseGet(() -> abort(missing + "; install it, or set " + variable));
    }
}
