package io.hadron.operations.link;

import io.hadron.client.admin.Admin;
import io.hadron.client.admin.ObjectInfo;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.admin.LinkCalls;
import io.hadron.core.fields.LinkFields;
import io.hadron.core.model.LinkSpec;
import io.hadron.operations.DocumentViews;
import io.hadron.operations.schema.ObjectFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Records that only Kafka has, in a topic that was promoted: usually those of a forgotten producer.
 *
 * @param stream as namespace/name
 * @param places the partitions with their offsets, in words
 */
public record StrayRecords(String stream, String topic, List<String> places) {
    public static final String ADVICE =
            "Move their producer, and send these records again. Then delete the topic in Kafka, or the link.";

    /** Returns the links from Kafka that the caller sees. */
    public static List<String> links(Admin admin) {
        return admin.get("Link", "", "").stream()
                .filter(link ->
                        LinkSpec.leadsToKafka(DocumentViews.of(link).spec().text(LinkFields.URL)))
                .map(link -> link.ref().name())
                .toList();
    }

    /** Compares Kafka's present ends with those of the promotions. Needs an admin. */
    public static List<StrayRecords> find(Admin admin, String link) {
        Map<String, ObjectFacts> promoted = new TreeMap<>();
        for (ObjectInfo stream : admin.get("Stream", "", "")) {
            ObjectFacts facts = ObjectFacts.of(stream);
            if (facts.promotedFrom().equals(link) && !facts.promotedTopic().isEmpty()) {
                promoted.put(MirrorDocuments.name(stream.ref()), facts);
            }
        }
        if (promoted.isEmpty()) {
            return List.of();
        }
        LinkCalls calls = ClientTools.of(admin).links();
        Set<String> present = Set.copyOf(calls.kafkaNames(link));
        Map<String, List<Long>> ends =
                calls.sourceEnds(
                        link,
                        promoted.values().stream()
                                .map(ObjectFacts::promotedTopic)
                                .filter(present::contains)
                                .toList());
        List<StrayRecords> found = new ArrayList<>();
        promoted.forEach((stream, facts) -> {
            List<String> places =
                    places(
                            facts.promotedEnds(),
                            ends.getOrDefault(facts.promotedTopic(), List.of()));
            if (!places.isEmpty()) {
                found.add(new StrayRecords(stream, facts.promotedTopic(), places));
            }
        });
        return found;
    }

    /** A lower end means a new topic, such as one that a producer has created automatically. */
    static List<String> places(List<Long> promoted, List<Long> now) {
        List<String> places = new ArrayList<>();
        for (int partition = 0; partition < now.size(); partition++) {
            long copied = partition < promoted.size() ? promoted.get(partition) : 0;
            long end = now.get(partition);
            if (end != copied && end > 0) {
                String from =
                        copied < 0
                                ? "perhaps offsets up"
                                : "offsets " + (end < copied ? 0 : copied);
                places.add(from + " to " + (end - 1) + " of partition " + partition);
            }
        }
        return places;
    }

    public String text() {
        return "Kafka's topic "
                + topic
                + " has records that the promoted "
                + stream
                + " lacks: "
                + Omission.some(places)
                + ".";
    }

    String warning() {
        return text() + " " + ADVICE;
    }
}
