package io.hadron.outbox;

import io.hadron.client.Event;
import java.util.Map;

/** The program that runs a {@link Connector}. The connector's thread calls it. */
public interface Supervisor {
    /** For a connector that runs as a command. */
    Supervisor NONE = new Supervisor() {};

    /** The name in {@link #login} of the authorities of the server's certificate, as PEM. */
    String AUTHORITIES = "ca";

    /**
     * Gives {@code user} and {@code password} for the next connection, in place of those in the
     * settings, and optionally {@link #AUTHORITIES}.
     */
    default Map<String, String> login() {
        return Map.of();
    }

    /** Names the setting with the address of the database, for advice. */
    default String urlSetting() {
        return "database.url";
    }

    /** Returns false to refuse the rows for a stream, which is named with its namespace. */
    default boolean allows(String stream) {
        return true;
    }

    /** May delay the next batch. */
    default void beforeBatch() throws InterruptedException {}

    /** May add a work id to the event of a row, and nothing else. */
    default Event identified(Event row) {
        return row;
    }

    default void afterBatch(int published, int refused) {}

    /** The connector tries again. */
    default void failed(String problem) {}

    default void succeeded() {}
}
