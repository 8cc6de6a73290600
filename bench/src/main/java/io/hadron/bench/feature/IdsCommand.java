package io.hadron.bench.feature;

import io.hadron.bench.load.BenchDocument;
import io.hadron.bench.load.BulkPublish;
import io.hadron.client.Event;
import io.hadron.client.HadronClient;
import io.hadron.client.Publisher;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import picocli.CommandLine.Command;

/** Publishing to OutTable streams, against a standard stream of one partition. */
@Command(
        name = "ids",
        mixinStandardHelpOptions = true,
        description =
                "Publishes 1 KiB records to a standard stream and to OutTable streams, in turns.")
public final class IdsCommand extends FeatureCommand {
    private static final int HORIZON = 1_000_000;
    private static final int RECORDS = 500_000;

    private final SplittableRandom random = new SplittableRandom();

    @Override
    List<String> variants() {
        return List.of("standard", "integer", "text");
    }

    @Override
    double run(HadronClient client, String variant, String stream) {
        String spec =
                variant.equals("standard") ? "" : "type: OutTable, dedupe: {ids: " + variant + "}";
        client.admin().apply(BenchDocument.of("Stream", stream, spec));
        byte[] value = new byte[1024];
        random.nextBytes(value);
        Event plain = Event.record(null, value);
        try (Publisher publisher = client.publisher(stream)) {
            if (variant.equals("text")) {
                BulkPublish.send(
                        publisher, HORIZON, _ -> Event.record((byte[]) null, null).id(uuid()));
            }
            return RECORDS
                    / BulkPublish.send(
                            publisher,
                            RECORDS,
                            switch (variant) {
                                case "integer" -> plain::id;
                                case "text" -> _ -> plain.id(uuid());
                                default -> _ -> plain;
                            });
        }
    }

    private String uuid() {
        return new UUID(random.nextLong(), random.nextLong()).toString();
    }
}
