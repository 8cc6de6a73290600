package io.hadron.operations.finding;

import io.hadron.client.HadronException;
import io.hadron.client.admin.Admin;
import io.hadron.operations.Deadline;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.finding.Finding.Kind;
import io.hadron.operations.link.StrayRecords;
import io.hadron.proto.ErrorCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** The rule for records that reach Kafka after a promotion. Only admins get these. Thread-safe. */
final class StrayFindings {
    /** Each check signs in to Kafka. */
    private static final Duration STAYS_FINE = Duration.ofSeconds(30);

    private volatile Deadline fine = Deadline.after(Duration.ZERO);

    List<Finding> of(Admin admin, String namespace, Deadline deadline) {
        if (!fine.isOver()) {
            return List.of();
        }
        Map<String, Supplier<List<StrayRecords>>> asked = new TreeMap<>();
        StrayRecords.links(admin)
                .forEach(link ->
                        asked.put(link, deadline.begin(() -> StrayRecords.find(admin, link))));
        List<Finding> found = new ArrayList<>();
        boolean clean = !asked.isEmpty();
        for (var answer : asked.entrySet()) {
            String link = answer.getKey();
            try {
                List<StrayRecords> strays = answer.getValue().get();
                clean &= strays.isEmpty();
                strays.stream()
                        .filter(each ->
                                namespace.isEmpty() || each.stream().startsWith(namespace + "/"))
                        .forEach(each ->
                                found.add(
                                        Kind.STRAY_RECORDS
                                                .at("Stream/" + each.stream(), each.text())
                                                .advise(StrayRecords.ADVICE, status(link))));
            } catch (OperationFailure | HadronException e) {
                clean = false;
                if (!(e instanceof HadronException refusal
                        && refusal.code() == ErrorCode.FORBIDDEN)) {
                    found.add(unchecked(link));
                }
            }
        }
        if (clean) {
            fine = Deadline.after(STAYS_FINE);
        }
        return found;
    }

    private static Finding unchecked(String link) {
        return Kind.CANNOT_CHECK
                .at(
                        "Link/" + link,
                        "The promoted topics of " + link + " cannot be compared with Kafka.")
                .advise(
                        "Check Kafka and the link's credentials. If Kafka is gone for good, delete the link.",
                        status(link));
    }

    private static String status(String link) {
        return "hadron link status " + link;
    }
}
