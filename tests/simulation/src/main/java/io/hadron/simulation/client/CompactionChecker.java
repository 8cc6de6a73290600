package io.hadron.simulation.client;

import io.hadron.core.model.ObjectId;
import io.hadron.history.Rule;
import io.hadron.history.Violation;
import io.hadron.proto.wire.Settlement;
import io.hadron.simulation.broker.PublishedLog;
import io.hadron.simulation.broker.SimRecords.Fetched;
import io.hadron.simulation.broker.SimUpdate;
import io.hadron.simulation.controller.CompactedSetup;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/** Compares what clients and replicas of the compacted stream have with what was published. */
public final class CompactionChecker {
    private record Push(long term, long number, Fetched record) {}

    private final PublishedLog log;
    private final List<String> problems = new ArrayList<>();
    private final Map<Long, SimUpdate> confirmed = new TreeMap<>();
    private final Set<SimUpdate> abandoned = new HashSet<>();
    private final Set<Fetched> shown = new LinkedHashSet<>();
    private final Map<ObjectId, List<Push>> pushes = new TreeMap<>();
    private final Map<ObjectId, Set<Long>> acks = new TreeMap<>();
    private long lastId;

    public CompactionChecker(PublishedLog log) {
        this.log = log;
    }

    long nextId() {
        return ++lastId;
    }

    boolean isReplaced(Fetched record) {
        return log.isReplaced(record);
    }

    void confirmed(List<SimUpdate> updates, long baseOffset) {
        for (int i = 0; i < updates.size(); i++) {
            SimUpdate before = confirmed.put(baseOffset + i, updates.get(i));
            if (before != null && !before.equals(updates.get(i))) {
                broken(Rule.P2_AGREEMENT, before + " and " + updates.get(i) + " share an offset");
            }
        }
    }

    /** Nobody will ask to commit the transaction of these updates. */
    void abandoned(List<SimUpdate> updates) {
        abandoned.addAll(updates);
    }

    /**
     * A leader shows a transaction before its marker is committed, so unknown records wait for the
     * end.
     */
    void shown(Fetched record) {
        if (log.visible().containsKey(record.offset())) {
            compare(record);
        } else {
            shown.add(record);
        }
    }

    private void compare(Fetched record) {
        Fetched published = log.visible().get(record.offset());
        if (!record.equals(published)) {
            broken(Rule.L1_SAME_RECORD, record + " was read, but " + published + " is published");
        }
    }

    void delivered(ObjectId group, Settlement token, Fetched record) {
        shown(record);
        pushes.computeIfAbsent(group, _ -> new ArrayList<>())
                .add(new Push(token.getTerm(), token.getDelivery(), record));
    }

    void acked(ObjectId group, long offset) {
        acks.computeIfAbsent(group, _ -> new HashSet<>()).add(offset);
    }

    /**
     * Checks the records that were read from the start up to an offset, for all keys without a
     * later update.
     */
    public void fold(Rule rule, String who, List<Fetched> read, long end) {
        Map<String, Fetched> last = new HashMap<>();
        for (Fetched record : read) {
            shown(record);
            last.put(SimUpdate.of(record).key(), record);
        }
        log.newest()
                .forEach((key, offset) -> {
                    Fetched found = last.get(key);
                    SimUpdate newest =
                            SimUpdate.of(Objects.requireNonNull(log.visible().get(offset)));
                    boolean absent = found == null || SimUpdate.of(found).deletes();
                    boolean agrees =
                            (found != null && found.offset() >= offset)
                                    || (absent && newest.deletes());
                    if (offset < end && !agrees) {
                        broken(
                                rule,
                                who + " has " + found + ", but offset " + offset + " is " + newest);
                    }
                });
    }

    /** Checks the rules that need the end of the run. */
    public void finish(CompactedSetup setup) {
        shown.forEach(this::compare);
        confirmed.forEach((offset, update) -> {
            Fetched record = log.visible().get(offset);
            if (record == null || !SimUpdate.of(record).equals(update)) {
                broken(Rule.P1_NO_LOSS, update + " is not at offset " + offset);
            }
        });
        Set<SimUpdate> stored = new HashSet<>();
        for (Fetched record : log.visible().values()) {
            if (!stored.add(SimUpdate.of(record))) {
                broken(Rule.P7_IDEMPOTENCE, record + " is stored twice");
            }
            if (abandoned.contains(SimUpdate.of(record))) {
                broken(Rule.TA_ATOMICITY, record + " was never committed");
            }
        }
        setup.groups()
                .forEach((group, ordered) -> {
                    checkFinished(group);
                    if (ordered) {
                        checkOrder(group);
                    }
                });
    }

    /** A group gets the newest record of each key, also a tombstone, however slow it is. */
    private void checkFinished(ObjectId group) {
        for (long offset : log.newest().values()) {
            SimUpdate update = SimUpdate.of(Objects.requireNonNull(log.visible().get(offset)));
            if (!acks.getOrDefault(group, Set.of()).contains(offset)) {
                broken(Rule.L4_FINISHED_OR_REPLACED, "group " + group + " has passed " + update);
            }
        }
    }

    private void checkOrder(ObjectId group) {
        Map<String, Long> last = new HashMap<>();
        List<Push> all = new ArrayList<>(pushes.getOrDefault(group, List.of()));
        all.sort(Comparator.comparingLong(Push::term).thenComparingLong(Push::number));
        for (Push push : all) {
            long offset = push.record.offset();
            long latest = last.merge(SimUpdate.of(push.record).key(), offset, Math::max);
            if (latest > offset) {
                broken(
                        Rule.K1_KEY_ORDER,
                        "group " + group + " got " + push + " after offset " + latest);
            }
        }
    }

    private void broken(Rule rule, String text) {
        problems.add(new Violation(rule, text).toString());
    }

    public List<String> problems() {
        return problems;
    }
}
