package io.hadron.client.packaging;

import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Publisher;
import io.hadron.client.PublisherOptions;
import io.hadron.client.Reader;
import io.hadron.proto.batch.Compression;
import java.time.Duration;

/** A typical user program: publishes compressed records to {@code shop/one} and reads them. */
public final class PlainProgram {
    private PlainProgram() {}

    public static void main(String[] args) {
        PublisherOptions compressed = PublisherOptions.defaults().withCompression(Compression.LZ4);
        try (HadronClient client = HadronClient.connect(args[0]);
                Publisher publisher = client.publisher("shop/one", compressed);
                Reader reader = client.reader("shop/one").open()) {
            publisher.publish(Event.record("k", "hello ".repeat(100)));
            System.out.println("read " + reader.poll(Duration.ofSeconds(30)).valueText().length());
        }
    }
}
