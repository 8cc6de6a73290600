package io.hadron.operations.finding;

import io.hadron.client.HadronException;
import io.hadron.client.admin.Admin;
import io.hadron.client.admin.AuditEntry;
import io.hadron.client.admin.ClusterStatus;
import io.hadron.client.admin.GroupInfo;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.admin.SurveyedGroups;
import io.hadron.core.text.Plural;
import io.hadron.operations.Call;
import io.hadron.operations.Deadline;
import io.hadron.operations.NotingCall;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.Report;
import io.hadron.operations.deadletter.DeadLetterOperations;
import io.hadron.operations.finding.Finding.Kind;
import io.hadron.proto.ErrorCode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs all checks side by side. The checks that fail or are late become one finding. Thread-safe.
 */
public final class Findings {
    /** The client gives partial answers after three seconds. */
    private static final Duration PATIENCE = Duration.ofSeconds(4);

    /** The check of certificates opens a connection to each node, and they expire slowly. */
    private static final Duration CERTIFICATES_STAY_FINE = Duration.ofSeconds(30);

    private static final int MOST_OF_A_KIND = 50;
    private static final int MOST_CAUSES = 3;
    private static final int NEWEST_AUDIT_ENTRIES = 50;

    private final WorkFindings work = new WorkFindings();
    private final StrayFindings strays = new StrayFindings();
    private volatile Deadline certificatesFine = Deadline.after(Duration.ZERO);

    /**
     * Returns the findings, the worst first. Notes name the checks that the caller's rights
     * exclude.
     *
     * @param namespace of the groups and pipelines; empty = all
     */
    public Report<List<Finding>> check(Call call, String namespace) {
        return check(call, namespace, true);
    }

    /**
     * @param ofCluster false leaves out nodes, certificates and transactions
     */
    public Report<List<Finding>> check(Call call, String namespace, boolean ofCluster) {
        Admin admin = call.admin();
        NotingCall letters = new NotingCall(call);
        Deadline deadline = Deadline.after(PATIENCE);
        Supplier<SurveyedGroups> survey =
                deadline.begin(() -> ClientTools.of(admin).causes().groups(namespace));
        Supplier<List<GroupInfo>> groups = () -> survey.get().groups();
        Map<String, Supplier<List<Finding>>> checks = new LinkedHashMap<>();
        if (ofCluster) {
            checks.put("Nodes", deadline.begin(() -> ofNodes(admin, Instant.now())));

            checks.put("Certificates", deadline.begin(() -> certificates(admin)));
            checks.put(
                    "Transactions", deadline.begin(() -> ClusterFindings.of(admin.transactions())));
        }
        checks.put(
                "Groups",
                deadline.begin(() ->
                        Stream.concat(
                                        FlowFindings.ofGroups(survey.get(), Instant.now()).stream(),
                                        TombstoneFindings.ofGroups(admin, groups.get()).stream())
                                .toList()));
        checks.put(
                "Kafka's groups",
                deadline.begin(() -> KafkaGroupFindings.of(admin.kafkaGroups().list(namespace))));
        checks.put(
                "Configs of groups",
                deadline.begin(() ->
                        KafkaGroupFindings.ofConfigs(
                                ClientTools.of(admin).causes().ignoredGroupConfigs(namespace))));
        checks.put("Pipelines", deadline.begin(() -> PipelineFindings.of(admin, namespace)));
        checks.put(
                "Dead letters",
                deadline.begin(() ->
                        FlowFindings.ofLetters(
                                DeadLetterOperations.poll(letters, namespace, groups.get()),
                                groups.get())));

        checks.put(
                "Schedules",
                deadline.begin(() -> ScheduleFindings.of(admin.get("Schedule", namespace, ""))));
        checks.put(
                "Quotas",
                deadline.begin(() -> QuotaFindings.of(admin.get("Namespace", namespace, ""))));
        checks.put(
                "Streams",
                deadline.begin(() ->
                        StreamFindings.of(
                                ClientTools.of(admin).causes().hazardousStreams(namespace))));
        checks.put("Held records", deadline.begin(() -> HoldFindings.of(admin, namespace)));
        checks.put("The tier", deadline.begin(() -> TierFindings.of(admin, namespace)));
        checks.put("Mirrors", deadline.begin(() -> MirrorFindings.of(admin, namespace)));
        checks.put("Workers", deadline.begin(() -> WorkFindings.ofWorkers(letters, namespace)));
        // It ends earlier, so that late connectors do not hide the findings of the others.
        Deadline earlier = Deadline.after(PATIENCE.minusMillis(500));
        checks.put(
                "Connectors",
                deadline.begin(() -> WorkFindings.ofConnectors(letters, namespace, earlier)));
        if (ofCluster) {
            checks.put(
                    "Promoted topics", deadline.begin(() -> strays.of(admin, namespace, earlier)));
        }
        checks.put("Jobs", deadline.begin(() -> work.ofJobs(letters, namespace)));
        List<Finding> found = new ArrayList<>();
        Map<String, String> failed = new LinkedHashMap<>();
        boolean forbidden = !ofCluster;
        for (var check : checks.entrySet()) {
            try {
                found.addAll(check.getValue().get());
            } catch (OperationFailure e) {
                failed.put(check.getKey(), e.text());
            } catch (HadronException e) {
                if (e.code() == ErrorCode.FORBIDDEN) {
                    forbidden = true;
                } else {
                    failed.put(check.getKey(), e.fault().message());
                }
            }
        }
        if (!failed.isEmpty()) {
            found.add(unchecked(failed));
        }
        return Report.of(ranked(found), letters.notes())
                .withNoteIf(
                        forbidden,
                        "Nodes, certificates and transactions are not checked: that needs the right cluster: view.");
    }

    /** One slow or missing node fails many checks, so they share a finding. */
    static Finding unchecked(Map<String, String> causesBySubject) {
        return Finding.unchecked(
                        Finding.CLUSTER,
                        String.join(", ", causesBySubject.keySet()),
                        causesBySubject.values().stream()
                                .distinct()
                                .limit(MOST_CAUSES)
                                .collect(Collectors.joining("; ")))
                .withCount(causesBySubject.size());
    }

    private static List<Finding> ofNodes(Admin admin, Instant now) {
        ClusterStatus status = admin.status();
        List<Finding> found = new ArrayList<>(ClusterFindings.of(status));
        if (!status.controllerLeader().isEmpty()) {
            List<AuditEntry> audit = admin.audit(NEWEST_AUDIT_ENTRIES);
            found.addAll(LossFindings.of(audit, now));
            found.addAll(HealingFindings.afterHealing(status, audit, now));
        }
        return found;
    }

    private List<Finding> certificates(Admin admin) {
        if (!certificatesFine.isOver()) {
            return List.of();
        }
        List<Finding> found = ClusterFindings.ofWarnings(ClientTools.of(admin).causes().warnings());
        if (found.isEmpty()) {
            certificatesFine = Deadline.after(CERTIFICATES_STAY_FINE);
        }
        return found;
    }

    /** One slow leader also leaves every group and pipeline of its partitions unchecked. */
    private static Stream<Finding> joined(List<Finding> all, Set<String> down) {
        List<Finding> unchecked =
                all.stream()
                        .filter(one ->
                                one.kind() == Kind.CANNOT_CHECK && !down.contains(one.object()))
                        .sorted(Finding.WORST_FIRST)
                        .toList();
        if (unchecked.size() > MOST_CAUSES) {
            Finding first = unchecked.getFirst();
            String text =
                    first.text()
                            + " "
                            + Plural.of(unchecked.size() - 1L, "more check is", "more checks are")
                            + " incomplete too.";
            unchecked =
                    List.of(
                            Kind.CANNOT_CHECK
                                    .at(Finding.CLUSTER, text)
                                    .advise(first.advice(), first.command())
                                    .withCount(unchecked.size()));
        }
        return Stream.concat(
                all.stream().filter(one -> one.kind() != Kind.CANNOT_CHECK), unchecked.stream());
    }

    static List<Finding> ranked(List<Finding> all) {
        Set<String> down =
                all.stream()
                        .filter(one -> one.kind() == Kind.NODE_DOWN)
                        .map(Finding::object)
                        .collect(Collectors.toSet());
        Map<Kind, Integer> counts = new EnumMap<>(Kind.class);
        List<Finding> shown = new ArrayList<>();
        for (Finding one : joined(all, down).sorted(Finding.WORST_FIRST).toList()) {
            if (counts.merge(one.kind(), 1, Integer::sum) <= MOST_OF_A_KIND) {
                shown.add(one);
            }
        }
        counts.forEach((kind, count) -> {
            int rest = count - MOST_OF_A_KIND;
            if (rest > 0) {
                shown.add(
                        kind.at(
                                        Finding.CLUSTER,
                                        "This list leaves out "
                                                + Plural.of(rest, "more finding")
                                                + " of the kind "
                                                + kind
                                                + ".")
                                .advise("Mend those above, or choose one namespace.", "")
                                .withCount(rest));
            }
        });
        return shown;
    }
}
