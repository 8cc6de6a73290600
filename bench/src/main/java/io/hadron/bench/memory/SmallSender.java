package io.hadron.bench.memory;

import io.hadron.client.ClientBuilder;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Publisher;
import io.hadron.client.Receipt;
import io.hadron.client.TlsOptions;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A process with one client and default options. It sends records of 100 bytes, one by one and a
 * hundred at a time, and prints the most direct memory of the whole JVM, in bytes.
 */
public final class SmallSender {
    private static final int ROUNDS = 20;
    private static final int AT_A_TIME = 100;
    private static final int SMALL_BYTES = 100;
    private static final int LARGE_BYTES = 400_000;

    private SmallSender() {}

    /** Takes the URL, the stream, and for TLS the file of the authorities. */
    public static void main(String[] args) {
        BufferPoolMXBean direct =
                ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                        .filter(pool -> pool.getName().equals("direct"))
                        .findFirst()
                        .orElseThrow();
        ClientBuilder builder = HadronClient.builder(args[0]).connectTimeout(Duration.ofMinutes(1));
        if (args.length > 2) {
            builder.tls(TlsOptions.defaults().withAuthorities(Path.of(args[2])));
        }
        try (HadronClient client = builder.connect()) {
            Publisher publisher = client.publisher(args[1]);
            long most = 0;
            for (int round = 0; round < ROUNDS; round++) {
                publisher.publish(event(round, SMALL_BYTES));
                List<CompletableFuture<Receipt>> receipts = new ArrayList<>();
                for (int i = 0; i < AT_A_TIME; i++) {
                    receipts.add(publisher.publishAsync(event(i, SMALL_BYTES)));
                }
                receipts.forEach(CompletableFuture::join);
                most = Math.max(most, direct.getMemoryUsed());
            }
            // Under other flags of the JVM, Netty takes its memory past this counter.
            publisher.publish(event(0, LARGE_BYTES));
            if (direct.getMemoryUsed() < LARGE_BYTES) {
                throw new IllegalStateException("the JVM does not count the client's buffers");
            }
            System.out.println(most);
        }
    }

    private static Event event(int key, int bytes) {
        return Event.record(new byte[] {(byte) key}, new byte[bytes]);
    }
}
