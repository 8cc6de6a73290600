package io.hadron.server.audit;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;

/**
 * Merges events that change nothing. The first event is passed on at once, and its repetitions as
 * one record a minute.
 *
 * <p>A flood of different events would still fill the stream, whose retention would then delete
 * changes. So each caller has an allowance of bytes for each kind of event. Beyond it, all such
 * events share one record a minute. Not thread-safe.
 */
final class AuditMerger {
    static final long WINDOW_NANOS = 60_000_000_000L;
    static final long BURST_BYTES = 256 << 10;

    /** Strangers can cause failures, so the rate is low: about 130 MiB in 90 days. */
    static final long FAILURE_BYTES_A_MINUTE = 1 << 10;

    private static final long SUCCESS_BYTES_A_MINUTE = 32 << 10;
    private static final long MAX_WINDOW_BYTES = 4 << 20;
    private static final int MAX_ACCOUNTS = 10_000;

    @FunctionalInterface
    interface Output {
        /** Takes {@code count} events, and returns the bytes of their record. */
        int write(AuditEvent event, long timeMs, long count, boolean summary);
    }

    private record Account(AuditEvent.Type type, String caller, boolean failed) {}

    /** Leaves out the port and the client's name, which may differ for each connection. */
    private record Key(
            Account account,
            String host,
            String method,
            List<String> objects,
            String result,
            String detail) {
        static Key summary(Account account) {
            return new Key(account, "", "", List.of(), "", "");
        }

        boolean isSummary() {
            return result.isEmpty();
        }
    }

    private static final class Window {
        final Key key;
        final int bytes;
        AuditEvent last;
        long openedNanos;
        long lastMs;
        long count;

        Window(Key key, AuditEvent first, int bytes, long nanos) {
            this.key = key;
            this.last = first;
            this.bytes = bytes;
            this.openedNanos = nanos;
        }

        void add(AuditEvent event, long timeMs, long events) {
            last = event;
            lastMs = timeMs;
            count += events;
        }
    }

    private static final class Allowance {
        long bytes = BURST_BYTES;
        long filledNanos;

        Allowance(long nanos) {
            filledNanos = nanos;
        }
    }

    private final Output output;

    /** Oldest first. */
    private final LinkedHashMap<Key, Window> windows = new LinkedHashMap<>();

    private final LinkedHashMap<Account, Allowance> allowances =
            new LinkedHashMap<>(16, 0.75f, true);
    private long windowBytes;

    AuditMerger(Output output) {
        this.output = output;
    }

    void add(AuditEvent event, long timeMs, long nanos) {
        Key key = keyOf(event);
        Window window = windows.get(key);
        if (window != null) {
            window.add(event, timeMs, 1);
            return;
        }
        Allowance allowance = allowance(key.account(), nanos);
        if (allowance.bytes > 0 && windowBytes < MAX_WINDOW_BYTES) {
            int bytes = output.write(event, timeMs, 1, false);
            allowance.bytes -= bytes;
            open(new Window(key, event, bytes, nanos));
        } else {
            summarize(key.account(), event, timeMs, 1, nanos);
        }
    }

    /** Passes on the repetitions of the windows that are a minute old. */
    void tick(long nanos) {
        List<Window> due = new ArrayList<>();
        for (Iterator<Window> all = windows.values().iterator(); all.hasNext(); ) {
            Window window = all.next();
            if (nanos - window.openedNanos < WINDOW_NANOS) {
                break;
            }
            all.remove();
            windowBytes -= window.bytes;
            if (window.count > 0) {
                due.add(window);
            }
        }
        due.forEach(window -> report(window, nanos));
    }

    /** Passes on all repetitions now. */
    void flush() {
        for (Window window : windows.values()) {
            if (window.count > 0) {
                int _ = write(window);
            }
        }
    }

    private void report(Window window, long nanos) {
        Allowance allowance = allowance(window.key.account(), nanos);
        if (window.key.isSummary()) {
            int _ = write(window);
        } else if (allowance.bytes > 0) {
            allowance.bytes -= write(window);
            window.openedNanos = nanos;
            open(window);
        } else {
            summarize(window.key.account(), window.last, window.lastMs, window.count, nanos);
        }
    }

    private int write(Window window) {
        int bytes = output.write(window.last, window.lastMs, window.count, window.key.isSummary());
        window.count = 0;
        return bytes;
    }

    private void summarize(Account account, AuditEvent event, long timeMs, long count, long nanos) {
        Key key = Key.summary(account);
        if (windowBytes >= 2 * MAX_WINDOW_BYTES && !windows.containsKey(key)) {
            key = Key.summary(new Account(account.type(), "", account.failed()));
        }
        // A summary is free, so the caller must not choose its size.
        AuditEvent bare =
                new AuditEvent(
                        event.type(),
                        event.caller(),
                        event.method(),
                        List.of(),
                        event.result(),
                        "");
        Window window = windows.get(key);
        if (window == null) {
            window = new Window(key, bare, 1 << 10, nanos);
            open(window);
        }
        window.add(bare, timeMs, count);
    }

    private void open(Window window) {
        windows.put(window.key, window);
        windowBytes += window.bytes;
    }

    private Allowance allowance(Account account, long nanos) {
        Allowance allowance = allowances.computeIfAbsent(account, _ -> new Allowance(nanos));
        if (allowances.size() > MAX_ACCOUNTS) {
            allowances.pollFirstEntry();
        }
        long minutes = (nanos - allowance.filledNanos) / WINDOW_NANOS;
        long rate = account.failed() ? FAILURE_BYTES_A_MINUTE : SUCCESS_BYTES_A_MINUTE;
        allowance.bytes = Math.min(BURST_BYTES, allowance.bytes + minutes * rate);
        allowance.filledNanos += minutes * WINDOW_NANOS;
        return allowance;
    }

    private static Key keyOf(AuditEvent event) {
        boolean failed =
                !event.result().equals(AuditEvent.OK)
                        && event.type() != AuditEvent.Type.WOULD_REFUSE;
        String address = event.caller().address();
        int colon = address.lastIndexOf(':');
        return new Key(
                new Account(event.type(), event.caller().identity().id(), failed),
                colon < 0 ? address : address.substring(0, colon),
                event.method(),
                event.objects(),
                event.result(),
                event.detail());
    }
}
