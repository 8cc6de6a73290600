package io.hadron.gateway.route;

import io.hadron.client.HadronException;
import io.hadron.operations.Json;
import io.hadron.server.gateway.HttpExchange;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Writes server-sent events. A large event leaves in parts, so it needs no buffer of its size. */
public final class EventStream {
    private static final long COMMENT_NANOS = TimeUnit.SECONDS.toNanos(15);
    private static final int BUFFER_BYTES = 8 << 10;

    private final HttpExchange exchange;
    private final Runnable checkCaller;
    private final OutputStream out;

    EventStream(HttpExchange exchange, Runnable checkCaller) {
        this.exchange = exchange;
        this.checkCaller = checkCaller;
        this.out = new PartStream(BUFFER_BYTES, exchange::send);
    }

    /** Sets the position at which a client resumes. */
    public void id(String id) throws IOException {
        line("id", id);
        out.write('\n');
    }

    public void data(@Nullable String id, Object json) throws IOException {
        checkCaller.run();
        if (id != null) {
            line("id", id);
        }
        finish(json);
    }

    public void event(String name, Object json) throws IOException {
        line("event", name);
        finish(json);
    }

    public void comment(String text) throws IOException {
        line("", text);
        out.write('\n');
    }

    private void finish(Object json) throws IOException {
        write("data: ");
        Json.write(json, out);
        write("\n\n");
    }

    private void line(String field, String value) throws IOException {
        write(field + ": " + value.replace('\n', ' ').replace('\r', ' ') + "\n");
    }

    private void write(String text) throws IOException {
        out.write(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Sends the events of a feed until it ends or fails, or the client leaves. */
    void run(EventFeed feed, LongSupplier nanoClock, Function<Exception, FailureBody> describe)
            throws IOException {
        long commented = nanoClock.getAsLong();
        try {
            while (exchange.isOpen() && feed.pump(this)) {
                checkCaller.run();
                // Proxies close a silent connection, and only a write finds a vanished client.
                if (nanoClock.getAsLong() - commented >= COMMENT_NANOS) {
                    comment("alive");
                    commented = nanoClock.getAsLong();
                }
                out.flush();
            }
        } catch (IOException e) {
            throw e;
        } catch (UncheckedIOException e) {
            throw new IOException(e);
        } catch (Exception e) {
            event("failure", describe.apply(reason(e)));
        }
        out.flush();
    }

    /** A revocation also closes the feed's client, whose failure does not name the cause. */
    private Exception reason(Exception failure) {
        try {
            checkCaller.run();
            return failure;
        } catch (HadronException ended) {
            return ended;
        }
    }
}
