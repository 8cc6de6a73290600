package io.hadron.harness.money;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The documents of the shop, and the outputs of its stages. */
public final class Shop {
    public static final String PIPELINE = "shop/fulfil";
    public static final String INPUT = "shop/orders";

    /** The input has at least this many partitions. */
    public static final int PARTITIONS = 3;

    /** Shorter than a pause or the restart of all nodes. */
    public static final Duration SHORT_RETENTION = Duration.ofSeconds(3);

    /** For a charge and a shipment. A timeline keeps three failures, so it shows them all. */
    static final int ATTEMPTS = 3;

    static final List<String> STAGES =
            List.of("fraud", "sign", "charge", "pick", "ship", "refund", "regret");

    private static final String DOCUMENTS =
            """
            kind: Namespace
            metadata: {name: shop}
            ---
            kind: Stream
            metadata: {namespace: shop, name: payments}
            ---
            kind: Stream
            metadata: {namespace: shop, name: shipments}
            ---
            kind: Stream
            metadata: {namespace: shop, name: refunds}
            ---
            kind: Pipeline
            metadata: {namespace: shop, name: fulfil}
            spec:
              input: orders
              triggers: [order.created]
              $UNIQUE
              $CANCEL
              stages:
                - {name: fraud, outputs: [{name: suspect, optional: true}], $PATIENT}
                - {name: first, dependencies: [fraud.suspect], await: {types: [order.approved]}}
                - {name: second, dependencies: [first.event], await: {types: [order.approved]}}
                - {name: sign, dependencies: [first.event, second.event], $PATIENT}
                - {name: charge, after: [sign], $MONEY,
                   outputs: [{name: paid, stream: payments}, {name: items, many: true}]}
                - {name: pick, each: charge.items, $PATIENT}
                - {name: ship, after: [pick], outputs: [{name: label, stream: shipments}], $MONEY}
                - {name: refund, onFailure: [pick, ship], dependencies: [charge.paid], $PATIENT,
                   outputs: [{name: refunded, stream: refunds}]}
                - {name: regret, onFailure: [charge], $PATIENT}
            ---
            """;

    private static final String PATIENT = "maxAttempts: 10000";
    private static final String LIMITED = "maxAttempts: " + ATTEMPTS;
    private static final String UNIQUE = "unique: key";
    private static final String CANCEL_ON = "cancelOn: [order.withdrawn]";
    private static final String TIMEOUT = "timeout: 30s";

    private Shop() {}

    /** Returns all documents, without a safety option. */
    public static String documents() {
        return workflow("", CANCEL_ON, LIMITED) + input(PARTITIONS);
    }

    /** As {@link #documents}, with the {@link #expiringInput}. */
    public static String expiringDocuments() {
        return workflow("", CANCEL_ON, LIMITED) + expiringInput(PARTITIONS);
    }

    /** As {@link #documents}, with attempts that can outlast a rolling upgrade. */
    public static String documentsOfLongAttempts() {
        return documents().replace(TIMEOUT, "timeout: 1h");
    }

    /** Returns the documents of an author who has written the safety options. */
    public static String carefulDocuments() {
        return workflow(UNIQUE, CANCEL_ON, "onUnknown: park, " + LIMITED) + input(PARTITIONS);
    }

    /** At that level a restart uses up attempts, so all stages have many. */
    public static String documentsOfLevel12() {
        return workflow(UNIQUE, "", PATIENT) + input(PARTITIONS);
    }

    private static String workflow(String unique, String cancelOn, String retryOfMoney) {
        return DOCUMENTS
                .replace("$UNIQUE", unique)
                .replace("$CANCEL", cancelOn)
                .replace("$MONEY", limits(retryOfMoney))
                .replace("$PATIENT", limits(PATIENT));
    }

    private static String limits(String retry) {
        return TIMEOUT + ", retry: {" + retry + ", backoff: {from: 100ms, to: 2s}}";
    }

    public static String input(int partitions) {
        return """
        kind: Stream
        metadata: {namespace: shop, name: orders}
        spec: {partitions: %d}
        """
                .formatted(partitions);
    }

    /** Returns an input that keeps its records only for {@link #SHORT_RETENTION}. */
    public static String expiringInput(int partitions) {
        return """
        kind: Stream
        metadata: {namespace: shop, name: orders}
        spec: {partitions: %d, retention: {time: %ds}}
        """
                .formatted(partitions, SHORT_RETENTION.toSeconds());
    }

    /** Returns the outputs of a stage that is done, in the form of the HTTP API. */
    static JsonNode outputs(String stage, Purchase order) {
        Map<String, String> record = Map.of("value", order.key());
        return HttpApi.JSON.valueToTree(
                switch (stage) {
                    case "fraud" -> order.needsApprovals() ? Map.of("suspect", record) : Map.of();
                    case "charge" ->
                            Map.of(
                                    "paid",
                                    record,
                                    "items",
                                    order.items().stream()
                                            .map(item -> Map.of("value", item))
                                            .toList());
                    case "ship" -> Map.of("label", record);
                    case "refund" -> Map.of("refunded", record);
                    default -> Map.of();
                });
    }
}
