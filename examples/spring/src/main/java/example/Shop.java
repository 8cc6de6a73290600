package example;

import io.hadron.client.Codec;
import io.hadron.client.Delivery;
import io.hadron.client.HadronClient;
import io.hadron.client.Outcome;
import io.hadron.client.Receipt;
import io.hadron.client.TypedPublisher;
import io.hadron.spring.HadronListener;
import java.time.Duration;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** Takes orders over HTTP, and bills them. */
@SpringBootApplication
@RestController
public class Shop {
    private static final long REVIEWED_CENTS = 100_000;

    record Order(String customer, long cents) {}

    record Invoice(String customer, long cents, int attempt) {}

    private final TypedPublisher<Order> orders;
    private final TypedPublisher<Invoice> invoices;

    Shop(HadronClient hadron) {
        hadron.admin().createStream("orders");
        hadron.admin().createStream("invoices");
        orders = hadron.publisher("orders", Codec.json(Order.class));
        invoices = hadron.publisher("invoices", Codec.json(Invoice.class));
    }

    public static void main(String[] args) {
        SpringApplication.run(Shop.class, args);
    }

    @PostMapping("/orders")
    Receipt order(@RequestBody Order order) {
        return orders.publish(order.customer(), order);
    }

    @HadronListener(stream = "orders", group = "billing")
    Outcome bill(Order order, Delivery delivery) {
        if (order.cents() <= 0) {
            return Outcome.reject("the amount is not positive");
        }
        if (order.cents() >= REVIEWED_CENTS && delivery.attempt() == 1) {
            return Outcome.retryLater(Duration.ofSeconds(1));
        }
        invoices.publish(
                order.customer(), new Invoice(order.customer(), order.cents(), delivery.attempt()));
        return Outcome.ack();
    }
}
