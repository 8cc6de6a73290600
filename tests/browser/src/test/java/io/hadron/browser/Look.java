package io.hadron.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.ColorScheme;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks a view in both themes and at three widths: contrast, overflow, icons, headings, landmarks
 * and names of controls. With {@code -Dhadron.screenshots=true} it leaves pictures in {@code
 * target/screenshots}.
 */
final class Look {
    private Look() {}

    static List<String> flaws(Page page, String view) {
        assertThat(page.locator("h1")).isVisible();
        page.waitForFunction("() => !document.querySelector('.skeleton')");
        List<String> flaws = new ArrayList<>();
        for (int width : List.of(390, 800, 1440)) {
            page.setViewportSize(width, 900);
            for (ColorScheme theme : themes(width)) {
                page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(theme));
                page.evaluate("() => new Promise(requestAnimationFrame)");
                String name = view.replaceAll("\\W+", "_") + "-" + width + "-" + theme;
                ((List<?>) page.evaluate(audit())).forEach(flaw -> flaws.add(name + ": " + flaw));
                if (Boolean.getBoolean("hadron.screenshots")) {
                    page.screenshot(
                            new Page.ScreenshotOptions()
                                    .setPath(Path.of("target", "screenshots", name + ".png")));
                }
            }
        }
        return flaws;
    }

    /** The theme changes only colours, so each narrow width takes one, except for pictures. */
    private static List<ColorScheme> themes(int width) {
        if (width == 1440 || Boolean.getBoolean("hadron.screenshots")) {
            return List.of(ColorScheme.DARK, ColorScheme.LIGHT);
        }
        return List.of(width == 390 ? ColorScheme.DARK : ColorScheme.LIGHT);
    }

    private static String audit() {
        try {
            return Files.readString(Path.of("src/test/resources/audit.js"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
