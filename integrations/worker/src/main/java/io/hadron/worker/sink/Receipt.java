package io.hadron.worker.sink;

import io.hadron.client.Delivery;
import io.hadron.client.Transaction;
import java.time.Duration;

/** The means to settle a held message. Failures go to the listener of its subscription. */
interface Receipt {
    int attempt();

    void ack();

    void ackIn(Transaction transaction);

    void nack(Duration delay);

    void reject(String reason);

    /** Fails if the group has taken the message back. */
    void probe();

    /** The receipt of a message that came on credit. */
    record Pushed(Delivery delivery) implements Receipt {
        @Override
        public int attempt() {
            return delivery.attempt();
        }

        @Override
        public void ack() {
            delivery.ack();
        }

        @Override
        public void ackIn(Transaction transaction) {
            transaction.ack(delivery);
        }

        @Override
        public void nack(Duration delay) {
            delivery.nack(delay);
        }

        @Override
        public void reject(String reason) {
            delivery.reject(reason);
        }

        @Override
        public void probe() {
            delivery.extend(Duration.ZERO);
        }
    }
}
