package io.hadron.operations.worker;

import io.hadron.client.HadronClient;
import io.hadron.client.Message;
import io.hadron.client.StartAt;
import io.hadron.client.admin.Admin;
import io.hadron.core.model.Owned;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.work.Documents;
import io.hadron.operations.work.OwnedReader;
import io.hadron.operations.work.Report;
import io.hadron.operations.work.WorkerFacts;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Reads the reports of a namespace's workers. Workers stamp them with the cluster's clock, and
 * readers ask that clock too, so the clocks of their own machines do not matter.
 */
public final class Reports {
    /** A worker is dead after this time without a report. */
    public static final Duration SILENCE = Duration.ofSeconds(10);

    private static final Duration MOST_AHEAD = Duration.ofMinutes(1);
    private static final int MOST_DEAD = 200;

    private final long nowMs;

    /** The last old report of each name. Only these are parsed. */
    private final LinkedHashMap<String, Message> old = new LinkedHashMap<>();

    private final Map<String, Heard> recent = new LinkedHashMap<>();

    /** Processes that have been silent since another one took their name. */
    private final Set<String> replaced = new HashSet<>();

    private Reports(long nowMs) {
        this.nowMs = nowMs;
    }

    /** Returns the cluster's time; empty if the namespace has never had a worker. */
    public static OptionalLong clock(Admin admin, String namespace) {
        return admin.get("Stream", namespace, Owned.REPORTS).stream()
                .mapToLong(stream -> WorkerFacts.of(stream).nowMs())
                .findFirst();
    }

    /**
     * Reads the reports that are younger than {@code since}, and at least those of live workers.
     */
    public static Reports read(
            HadronClient client, String namespace, Duration since, Duration timeout) {
        OptionalLong now = clock(client.admin(), namespace);
        Reports reports = new Reports(now.orElse(0));
        if (now.isPresent()) {
            long fromMs =
                    Math.max(0, reports.nowMs - Math.max(since.toMillis(), SILENCE.toMillis()));
            try (OwnedReader reader =
                    new OwnedReader(
                            client,
                            Documents.reports(namespace),
                            StartAt.time(Instant.ofEpochMilli(fromMs)),
                            timeout)) {
                for (Message message = reader.next(); message != null; message = reader.next()) {
                    reports.add(message);
                }
            }
        }
        return reports;
    }

    private void add(Message message) {
        // A report from the future was written before the cluster's clock was set back.
        long ageMs = nowMs - message.timestamp();
        if (ageMs >= SILENCE.toMillis() || -ageMs >= MOST_AHEAD.toMillis()) {
            old.putLast(String.valueOf(message.keyText()), message);
            if (old.size() > MOST_DEAD) {
                old.pollFirstEntry();
            }
            return;
        }
        Report report = decode(message);
        Heard before = recent.get(report.instance());
        if (before == null) {
            recent.values().stream()
                    .filter(other -> other.name().equals(report.name()))
                    .forEach(other -> replaced.add(other.report().instance()));
        }
        replaced.remove(report.instance());
        recent.put(
                report.instance(),
                new Heard(
                        report,
                        before == null ? report : before.earlier(),
                        message.timestamp(),
                        Math.max(0, ageMs),
                        before == null
                                ? 0
                                : before.spanMs() + message.timestamp() - before.atMs()));
    }

    private static Report decode(Message message) {
        try {
            return Report.decode(message);
        } catch (IllegalArgumentException e) {
            throw new OperationFailure(
                    FailureKind.FAILED,
                    "a worker's report cannot be read: " + e.getMessage(),
                    "use the version of the newest worker",
                    e);
        }
    }

    /** Returns the last report of each process that may still run. */
    public List<Report> live() {
        return recent.values().stream().filter(Heard::isAlive).map(Heard::report).toList();
    }

    /** Returns the workers by name. A restarted worker appears once. */
    public List<Heard> workers() {
        List<Heard> all = new ArrayList<>(recent.values());
        all.removeIf(worker -> replaced.contains(worker.report().instance()));
        Set<String> names = all.stream().map(Heard::name).collect(Collectors.toSet());
        old.forEach((name, message) -> {
            if (!names.contains(name)) {
                Report report = decode(message);
                all.add(
                        new Heard(
                                report,
                                report,
                                message.timestamp(),
                                Math.abs(nowMs - message.timestamp()),
                                0));
            }
        });
        all.sort(Comparator.comparing(Heard::name));
        return all;
    }
}
