package io.hadron.operations;

import io.hadron.client.HadronClient;
import io.hadron.client.admin.Admin;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;

/** A call that keeps the messages of an operation, for a {@link Report}. Thread-safe. */
public final class NotingCall implements Call {
    public static final int MOST_NOTES = 20;

    private final Call call;
    private final List<String> notes = new ArrayList<>();

    public NotingCall(Call call) {
        this.call = call;
    }

    @Override
    public HadronClient client() {
        return call.client();
    }

    @Override
    public Admin admin() {
        return call.admin();
    }

    @Override
    public Duration timeout() {
        return call.timeout();
    }

    @Override
    public ZoneId zone() {
        return call.zone();
    }

    @Override
    public String zoneReason() {
        return call.zoneReason();
    }

    @Override
    public synchronized void say(String text) {
        if (notes.size() < MOST_NOTES) {
            notes.add(text);
        }
    }

    public synchronized List<String> notes() {
        return List.copyOf(notes);
    }
}
