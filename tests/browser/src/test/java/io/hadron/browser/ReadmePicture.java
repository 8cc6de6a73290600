package io.hadron.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import io.hadron.cli.demo.ShopScene;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/**
 * Makes the README's screenshot. Its name keeps it out of the suite: {@code
 * tests/browser/screenshot} runs it.
 */
class ReadmePicture extends BrowserTest {
    /** The rates need some samples of metrics. */
    private static final Duration TRAFFIC = Duration.ofSeconds(15);

    @Test
    void photographTheShop() throws Exception {
        // An open node writes metrics only after they were asked for.
        node().http("GET", "/series", "");
        try (ShopScene shop = ShopScene.start(node().builder(), "shop")) {
            sell(shop, TRAFFIC);
            page.setViewportSize(1440, 1080);
            open("/pipelines/shop/fulfil?state=open");
            assertThat(page.locator("h1")).isVisible();
            sell(shop, Duration.ofSeconds(12));
            assertThat(page.locator("main")).containsText(ShopScene.PARKED_ORDER);
            assertThat(page.locator(".freshness")).hasText("Live");
            page.screenshot(
                    new Page.ScreenshotOptions()
                            .setPath(Path.of("../../docs/pictures/console.png")));
        }
    }

    private static void sell(ShopScene shop, Duration time) throws InterruptedException {
        long start = System.nanoTime();
        while (System.nanoTime() - start < time.toNanos()) {
            shop.step();
        }
    }
}
