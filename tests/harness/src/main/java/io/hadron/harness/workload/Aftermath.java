package io.hadron.harness.workload;

import io.hadron.client.HadronClient;
import io.hadron.client.Message;
import io.hadron.client.Reader;
import io.hadron.client.StartAt;
import io.hadron.client.admin.GroupInfo;
import io.hadron.client.admin.PartitionOffsets;
import io.hadron.history.History;
import io.hadron.history.Observation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** Reads the final state after a {@link Workload} has ended, and adds it to the history. */
public final class Aftermath {
    private static final long DEADLINE_NANOS = 60_000_000_000L;

    private final HadronClient client;
    private final WorkloadSpec spec;

    public Aftermath(HadronClient client, WorkloadSpec spec) {
        this.client = client;
        this.spec = spec;
    }

    /**
     * Waits until the group has processed all records. Returns false after a minute without
     * progress.
     */
    public boolean awaitDrained() throws InterruptedException {
        long least = Long.MAX_VALUE;
        long progressNanos = 0;
        for (long left = unfinished(); left > 0; left = unfinished()) {
            if (left < least) {
                least = left;
                progressNanos = System.nanoTime();
            } else if (System.nanoTime() - progressNanos > DEADLINE_NANOS) {
                return false;
            }
            Thread.sleep(50);
        }
        return true;
    }

    private long unfinished() {
        if (!spec.hasGroup()) {
            return 0;
        }
        return client.admin().group(WorkloadSpec.GROUP).partitions().stream()
                .mapToLong(p ->
                        p.counts().outstanding()
                                + Math.abs(p.offsets().committedEnd() - p.offsets().head()))
                .sum();
    }

    /** Returns the group's position, for messages. */
    public String progress() {
        var text = new StringBuilder();
        for (GroupInfo.Partition p : client.admin().group(WorkloadSpec.GROUP).partitions()) {
            text.append(p.index()).append(": ").append(p.offsets()).append(p.counts());
            text.append(" term ").append(p.term()).append(" members ");
            p.members().forEach(member -> text.append(member).append(' '));
        }
        return text.toString();
    }

    /** Reads all records and dead letters and adds them to the history. */
    public void record(History history) {
        Map<Integer, List<Observation.FinalRecord>> records = new HashMap<>();
        for (Message message : everything(client, spec.stream())) {
            records.computeIfAbsent(message.partition(), p -> new ArrayList<>())
                    .add(
                            new Observation.FinalRecord(
                                    message.offset(),
                                    message.term(),
                                    Values.told(message.valueText())));
        }
        for (int i = 0; i < spec.partitions(); i++) {
            history.add(
                    new Observation.FinalPartition(
                            WorkloadSpec.partition(i), 0, records.getOrDefault(i, List.of())));
        }
        if (spec.hasGroup()) {
            recordGroup(history);
        }
    }

    private void recordGroup(History history) {
        Map<Integer, List<Observation.DeadLetter>> letters = new HashMap<>();
        for (Message letter : everything(client, WorkloadSpec.DEAD)) {
            letters.computeIfAbsent(number(letter, "hadron-dl-partition"), p -> new ArrayList<>())
                    .add(
                            new Observation.DeadLetter(
                                    number(letter, "hadron-dl-offset"),
                                    number(letter, "hadron-dl-attempts")));
        }
        GroupInfo group = client.admin().group(WorkloadSpec.GROUP);
        for (int i = 0; i < spec.partitions(); i++) {
            history.add(
                    new Observation.FinalGroup(
                            WorkloadSpec.GROUP,
                            WorkloadSpec.partition(i),
                            group.partitions().get(i).offsets().head(),
                            new TreeSet<>(),
                            WorkloadSpec.MAX_DELIVERIES,
                            letters.getOrDefault(i, List.of())));
        }
    }

    /** Returns all records of a stream, up to its committed end. */
    public static List<Message> everything(HadronClient client, String stream) {
        List<Message> found = new ArrayList<>();
        List<PartitionOffsets> ends = client.admin().offsets(stream, StartAt.latest());
        long deadline = System.nanoTime() + DEADLINE_NANOS;
        try (Reader reader =
                client.reader(stream).from(StartAt.first()).withAddressed(true).open()) {
            while (!ends.stream()
                    .allMatch(end -> reader.position(end.partition()) >= end.committedEnd())) {
                Message message = reader.poll(Duration.ofMillis(50));
                if (message != null) {
                    found.add(message);
                } else if (System.nanoTime() > deadline) {
                    throw new IllegalStateException(
                            "the final read of " + stream + " does not reach its end");
                }
            }
            for (Message m = reader.poll(Duration.ofMillis(50));
                    m != null;
                    m = reader.poll(Duration.ofMillis(50))) {
                found.add(m);
            }
        }
        return found;
    }

    private static int number(Message letter, String header) {
        return Integer.parseInt(String.valueOf(letter.header(header)));
    }
}
