package io.hadron.worker.source;

import io.hadron.operations.work.Document;
import io.hadron.plugin.Fatal;
import io.hadron.plugin.Start;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;

/** The place where a source begins. The last reset overrides the setting {@code start}. */
public final class Starts {
    private Starts() {}

    public static Start of(Document document) {
        String reset = document.spec().reset();
        String text =
                reset == null
                        ? document.spec().config().getOrDefault("start", "first")
                        : reset.replaceFirst("@.*", "");
        try {
            return switch (text) {
                case "first" -> Start.FIRST;
                // A reset creates the connector anew, by the clock of the cluster.
                case "latest" ->
                        new Start(Start.Kind.LATEST, Instant.ofEpochMilli(document.createdMs()));
                default -> new Start(Start.Kind.TIME, OffsetDateTime.parse(text).toInstant());
            };
        } catch (DateTimeException e) {
            throw new Fatal(
                    "config.start is '"
                            + text
                            + "'. Use first, latest, or a time such as 2026-01-31T08:00:00Z.",
                    e);
        }
    }
}
