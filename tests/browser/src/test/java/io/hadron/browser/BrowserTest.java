package io.hadron.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ReducedMotion;
import com.microsoft.playwright.options.RequestOptions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Gives each test a fresh page, in Tokyo's time zone. Any error in the browser fails the test, and
 * so does a request to another origin. A failed test leaves a picture in {@code
 * target/screenshots}.
 */
@Tag("slow")
abstract class BrowserTest {
    private final List<String> errors = new ArrayList<>();
    private final List<String> requests = new ArrayList<>();
    private final Set<String> allowedErrors = new HashSet<>();
    private final Set<String> origins = new HashSet<>();

    @RegisterExtension final AfterTestExecutionCallback onFailure = this::photographFailure;

    Page page;

    @BeforeAll
    static void startBrowser() {
        var _ = Chromium.shared();
        PlaywrightAssertions.setDefaultAssertionTimeout((double) ConsoleNode.PATIENCE.toMillis());
    }

    @BeforeEach
    final void openPage() {
        BrowserContext context =
                Chromium.shared()
                        .newContext(
                                new Browser.NewContextOptions()
                                        .setViewportSize(1440, 900)
                                        .setLocale("en-US")
                                        .setTimezoneId("Asia/Tokyo")
                                        .setReducedMotion(ReducedMotion.REDUCE)
                                        .setPermissions(
                                                List.of("clipboard-read", "clipboard-write")));
        context.setDefaultTimeout((double) ConsoleNode.PATIENCE.toMillis());
        context.onRequest(request -> requests.add(request.url()));
        context.onWebError(error -> errors.add(error.error()));
        context.onConsoleMessage(message -> {
            if (message.type().equals("error")) {
                errors.add(message.text() + " at " + message.location());
            }
        });
        page = context.newPage();
    }

    @AfterEach
    final void closePage() {
        // A call to the browser delivers the errors so far. Later ones come from this method:
        // without its routes, a page that still polls asks the node for made-up objects.
        page.context().cookies();
        List<String> seen = new ArrayList<>(errors);
        // A route that answers a poll during the close would throw.
        page.context().pages().forEach(Page::unrouteAll);
        page.context().close();
        seen.removeIf(error -> allowedErrors.stream().anyMatch(error::contains));
        assertThat(seen).as("errors in the browser").isEmpty();
        requests.removeIf(url -> origins.stream().anyMatch(url.replace("blob:", "")::startsWith));
        assertThat(requests).as("requests to other origins").isEmpty();
    }

    private void photographFailure(ExtensionContext test) {
        if (test.getExecutionException().isPresent() && !page.isClosed()) {
            Path file =
                    Path.of(
                            "target",
                            "screenshots",
                            test.getRequiredTestMethod().getName() + ".png");
            page.screenshot(new Page.ScreenshotOptions().setPath(file));
        }
    }

    /** Returns the shared node that allows everything. Each test keeps to its own namespace. */
    static ConsoleNode node() {
        return ConsoleNode.shared("open");
    }

    /** Returns the shared node that demands a sign-in. */
    static ConsoleNode securedNode() {
        return ConsoleNode.shared("required");
    }

    /** Opens the address after {@code #}. */
    final void open(String address) {
        open(node(), address);
    }

    final void open(ConsoleNode node, String address) {
        allowOrigin(node.base());
        page.navigate(node.base() + "/console/#" + address);
    }

    /** Gives the browser a session, without the form. */
    final void signIn(ConsoleNode node, String token) {
        RequestOptions body = RequestOptions.create().setData(Map.of("token", token));
        PlaywrightAssertions.assertThat(page.request().post(node.base() + "/api/v1/session", body))
                .isOK();
    }

    /** Finds an element by its role and its whole name. */
    final Locator byRole(AriaRole role, String name) {
        return page.getByRole(role, new Page.GetByRoleOptions().setName(name).setExact(true));
    }

    /** Browsers log each refused request as an error. */
    final void allowStatus(int status) {
        allowError("responded with a status of " + status);
    }

    final void allowError(String part) {
        allowedErrors.add(part);
    }

    final void allowOrigin(String origin) {
        origins.add(origin + "/");
    }
}
