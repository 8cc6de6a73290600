package io.hadron.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static com.microsoft.playwright.options.AriaRole.BUTTON;
import static com.microsoft.playwright.options.AriaRole.LINK;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.Consumer;
import io.hadron.client.Event;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class GroupPagesTest extends OrdersTest {
    @Test
    void aSeekShowsTheNewLagAndNeedsTheNameToSkipMessages() {
        define("Group", "billing", "stream: orders");
        String fourth = publish(5, i -> Event.record("k", "order " + i)).get(3);
        open("/groups?ns=" + space);
        assertThat(tableRows()).containsText("No members");
        byRole(LINK, billing).click();

        press("Pause");
        confirm();
        assertThat(byRole(BUTTON, "Resume")).isVisible();
        assertThat(node().client().admin().group(billing).paused()).isTrue();

        press("Seek");
        press("Offset");
        page.getByLabel("Offset").fill(fourth.substring("0/".length()));
        assertThat(page.locator("dialog .figure-value")).hasText(new String[] {"5", "2"});
        assertThat(page.locator("dialog [type=submit]")).isDisabled();
        assertThat(node().client().admin().group(billing).lag()).isEqualTo(5);
        page.getByLabel("to confirm").fill(billing);
        confirm();
        assertThat(page.locator("dialog")).hasCount(0);
        assertThat(node().client().admin().group(billing).lag()).isEqualTo(2);
    }

    @Test
    void showsBlockedKeysMembersAndDelayedMessages() {
        define("Group", "billing", "stream: orders, ordering: key");
        publish(Event.record("later", "reminder").deliverAfter(Duration.ofHours(1)));
        String first = publish(3, _ -> Event.record("<b>c7</b>", "order")).getFirst();
        try (Consumer member = joinBilling("<b>till\u202E</b>")) {
            take(member);
            open("/groups/" + billing + "?tab=keys");
            assertThat(tableRows()).containsText("<b>c7</b>" + first);
            chooseTab("Members");
            assertThat(tableRows()).containsText("<b>tillU+202E</b>");

            chooseTab("Delayed");
            press("Cancel");
            page.getByLabel("to confirm").fill(billing);
            confirm();
            assertThat(page.getByText("no delayed message")).isVisible();
            assertThat(node().client().admin().delayed(billing, 1)).isEmpty();
        }
    }
}
