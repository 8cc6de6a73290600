package io.hadron.bench.load;

import io.hadron.client.Consumer;
import io.hadron.client.Delivery;
import io.hadron.client.DeliveryBatch;
import java.time.Duration;
import java.util.List;

/** Receives records as a member of a group, and awaits no ack. */
record HadronHandler(Consumer consumer, AckMode ack, int max) implements Receiver {
    @Override
    public int poll(RecordSink sink, Duration timeout) {
        DeliveryBatch batch = consumer.pollBatch(max, timeout);
        List<Delivery> deliveries = batch.deliveries();
        if (deliveries.isEmpty()) {
            return 0;
        }
        HadronReceiver.pass(deliveries, sink);
        switch (ack) {
            case BATCH -> batch.ackAll();
            case EACH -> deliveries.forEach(Delivery::ack);
        }
        return deliveries.size();
    }

    /** Does nothing: {@link StoredAcks} asks the broker after the close. */
    @Override
    public void settle() {}

    @Override
    public void close() {
        consumer.close();
    }
}
