package io.hadron.browser;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import io.hadron.client.Consumer;
import io.hadron.client.Delivery;
import io.hadron.client.Event;
import io.hadron.client.Message;
import io.hadron.client.Publisher;
import io.hadron.client.Reader;
import io.hadron.client.StartAt;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;

/** Gives each test a namespace with the stream {@code orders}. */
abstract class OrdersTest extends BrowserTest {
    /** Markup, a right-to-left override and a control character. */
    static final String ODD_TEXT = "<img src=x><b>a\u202Eb\u0007</b>";

    static final String ODD_TEXT_SHOWN = "<img src=x><b>aU+202EbU+0007</b>";

    private static final AtomicInteger NAMESPACES = new AtomicInteger();

    final String space = "orders-" + NAMESPACES.incrementAndGet();
    final String orders = space + "/orders";
    final String billing = space + "/billing";

    @BeforeEach
    void createOrders() {
        node().apply("{kind: Namespace, metadata: {name: " + space + "}}");
        define("Stream", "orders", "maxRecordSize: 8MiB");
    }

    void define(String kind, String name, String spec) {
        node().apply(
                        "{kind: %s, metadata: {namespace: %s, name: %s}, spec: {%s}}"
                                .formatted(kind, space, name, spec));
    }

    /** Returns {@code PARTITION/OFFSET}. */
    String publish(Event event) {
        return publish(1, _ -> event).getFirst();
    }

    List<String> publish(int count, IntFunction<Event> events) {
        try (Publisher publisher = node().client().publisher(orders)) {
            var receipts =
                    IntStream.range(0, count)
                            .mapToObj(events)
                            .map(publisher::publishAsync)
                            .toList();
            return receipts.stream().map(receipt -> "0/" + receipt.join().offset()).toList();
        }
    }

    List<Message> stored() {
        List<Message> messages = new ArrayList<>();
        try (Reader reader =
                node().client().reader(orders).from(StartAt.first()).withAddressed(true).open()) {
            while (!reader.caughtUp()) {
                Message message = reader.poll(Duration.ofMillis(20));
                if (message != null) {
                    messages.add(message);
                }
            }
        }
        return messages;
    }

    Consumer joinBilling(String member) {
        return node().client().subscription(orders).group("billing").member(member).open();
    }

    static Delivery take(Consumer consumer) {
        return Objects.requireNonNull(consumer.poll(ConsoleNode.PATIENCE));
    }

    void press(String button) {
        byRole(AriaRole.BUTTON, button).click();
    }

    void chooseTab(String name) {
        page.getByRole(AriaRole.TAB, new Page.GetByRoleOptions().setName(name)).click();
    }

    void confirm() {
        page.locator("dialog [type=submit]").click();
    }

    Locator tableRows() {
        return page.locator("main tbody tr");
    }

    Locator sideDrawer() {
        return page.locator(".drawer");
    }
}
