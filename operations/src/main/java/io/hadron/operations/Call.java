package io.hadron.operations;

import io.hadron.client.HadronClient;
import io.hadron.client.admin.Admin;
import java.time.Duration;
import java.time.ZoneId;

/** The client and the settings that a caller gives to an operation. */
public interface Call {
    /**
     * Returns the client, which the caller closes. It may connect only now: operations check their
     * arguments first.
     */
    HadronClient client();

    default Admin admin() {
        return client().admin();
    }

    /** Returns the longest wait for a record or a state. */
    Duration timeout();

    /** Returns the zone of times that name none. */
    ZoneId zone();

    /** Tells people why {@link #zone} applies. */
    default String zoneReason() {
        return "in the time zone of this machine (" + zone() + ")";
    }

    /** Receives a message for people while the operation runs. */
    void say(String text);
}
