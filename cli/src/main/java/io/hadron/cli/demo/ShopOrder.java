package io.hadron.cli.demo;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.client.Event;
import io.hadron.operations.Json;
import java.math.BigDecimal;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** A made-up order. All its fields follow from its key, so the stages need no storage. */
record ShopOrder(String key, int customer, String country, Article article, int quantity) {
    private static final long LARGE_CENTS = 15_000;
    private static final List<String> COUNTRIES = List.of("DE", "FR", "NL", "SE", "ES", "US", "JP");
    private static final List<Article> ARTICLES =
            List.of(
                    new Article("desk-lamp", 4_990),
                    new Article("kettle", 3_450),
                    new Article("notebook-a5", 790),
                    new Article("headphones", 12_900),
                    new Article("backpack", 8_450),
                    new Article("coffee-1kg", 2_190));

    record Article(String sku, long cents) {}

    static ShopOrder of(String key) {
        SplittableRandom random = new SplittableRandom(key.hashCode());
        return new ShopOrder(
                key,
                random.nextInt(100, 1_000),
                COUNTRIES.get(random.nextInt(COUNTRIES.size())),
                ARTICLES.get(random.nextInt(ARTICLES.size())),
                random.nextInt(1, 4));
    }

    Event created() {
        ObjectNode order =
                about().put("customer", "c-" + customer)
                        .put("total", total())
                        .put("currency", "EUR")
                        .put("country", country);
        order.putArray("items").addObject().put("sku", article.sku()).put("quantity", quantity);
        return event("order.created", order).source("/shop/checkout");
    }

    /** Tells whether the order needs an approval. */
    boolean isLarge() {
        return article.cents() * quantity >= LARGE_CENTS;
    }

    Event held() {
        return event("order.held", about().put("total", total()));
    }

    Event approved() {
        return event("order.approved", about());
    }

    List<Event> items() {
        return Stream.generate(() -> event("order.item", about().put("sku", article.sku())))
                .limit(quantity)
                .toList();
    }

    Event reserved() {
        return event("stock.reserved", about().put("sku", article.sku()));
    }

    Event paid() {
        return event(
                "order.paid",
                about().put("amount", total()).put("currency", "EUR").put("country", country));
    }

    Event shipped() {
        return event(
                "order.shipped",
                about().put("parcel", country + Integer.toUnsignedString(key.hashCode())));
    }

    private BigDecimal total() {
        return BigDecimal.valueOf(article.cents() * quantity, 2);
    }

    private ObjectNode about() {
        return Json.object().put("order", key);
    }

    private Event event(String type, ObjectNode data) {
        return Event.ofType(type, Json.compact(data)).key(key);
    }
}
