package io.hadron.kafka.parity;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.protocol.ApiKeys;

/** Kafka and Hadron, with the versions of requests that they share and the results so far. */
final class BothBrokers {
    static final Call VERSIONS =
            Call.of(
                    ApiKeys.API_VERSIONS,
                    4,
                    "clientSoftwareName: 'test', clientSoftwareVersion: '1'");

    final BrokerSide kafka;
    final BrokerSide hadron;
    final List<ApiKeys> offered;
    final Set<Difference> seen = EnumSet.noneOf(Difference.class);
    final Map<ApiKeys, Integer> calls = new EnumMap<>(ApiKeys.class);

    /** One example of each kind of mismatch that is not allowed. */
    final Map<String, String> faults = new TreeMap<>();

    private final Map<ApiKeys, Integer> latest = new EnumMap<>(ApiKeys.class);
    private int barriers;

    BothBrokers(BrokerSide kafka, BrokerSide hadron) {
        this.kafka = kafka;
        this.hadron = hadron;
        offered =
                hadron.ask(VERSIONS).findValues("apiKey").stream()
                        .map(id -> ApiKeys.forId(id.asInt()))
                        .toList();
        for (BrokerSide side : List.of(kafka, hadron)) {
            for (JsonNode range : side.ask(VERSIONS).get("apiKeys")) {
                latest.merge(
                        ApiKeys.forId(range.get("apiKey").asInt()),
                        range.get("maxVersion").asInt(),
                        Math::min);
            }
            // The first search creates the coordinators.
            for (int type = 0; type < 2; type++) {
                side.ask(Call.of(ApiKeys.FIND_COORDINATOR, 3, "key: 'any', keyType: ?", type));
            }
        }
    }

    int latest(ApiKeys key) {
        return latest.get(key);
    }

    /**
     * Waits until Kafka's broker has applied all that its controller has answered. The broker shows
     * a change before it applies it, and takes the next one afterwards, so two more changes
     * suffice.
     */
    void awaitMetadata() {
        String resource = "resourceType: 32, resourceName: 'barrier'";
        for (int i = 0; i < 2; i++) {
            String value = "by_duration:PT" + ++barriers + "S";
            kafka.await(
                    Call.of(
                            ApiKeys.INCREMENTAL_ALTER_CONFIGS,
                            1,
                            "resources: [{"
                                    + resource
                                    + ", configs: [{name: 'share.auto.offset.reset', configOperation: 0, value: ?}]}], validateOnly: false",
                            value),
                    Call::succeeded);
            kafka.await(
                    Call.of(
                            ApiKeys.DESCRIBE_CONFIGS,
                            2,
                            "resources: [{"
                                    + resource
                                    + ", configurationKeys: ['share.auto.offset.reset']}], includeSynonyms: false"),
                    answer -> answer.findPath("value").asText().equals(value));
        }
    }
}
