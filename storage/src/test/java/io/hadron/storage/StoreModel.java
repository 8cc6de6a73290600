package io.hadron.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.Random;
import java.util.TreeMap;

/** A naive store that makes random operations, and compares a real store with their results. */
final class StoreModel {
    private static final int GROUPS = 4;

    private final Random random;
    private final TreeMap<Long, TreeMap<Long, ByteBuffer>> logs = new TreeMap<>();
    private final long[] lowMarks = new long[GROUPS];
    private final long[] ends = new long[GROUPS];

    /** Logs with replaced batches, and those among them whose size a cut has made an estimate. */
    private final BitSet replaced = new BitSet();

    private final BitSet estimated = new BitSet();
    private final TreeMap<String, byte[]> states = new TreeMap<>();

    StoreModel(Random random) {
        this.random = random;
        for (long g = 0; g < GROUPS; g++) {
            logs.put(g, new TreeMap<>());
        }
    }

    void randomOp(List<StoreOp> ops) {
        int group = random.nextInt(GROUPS);
        boolean appended =
                ops.stream().anyMatch(o -> o.group() == group && o instanceof StoreOp.Append);
        TreeMap<Long, ByteBuffer> log = logs.get((long) group);
        switch (random.nextInt(12)) {
            case 0 -> {
                ends[group] = Math.max(ends[group], lowMarks[group]);
                long low =
                        lowMarks[group] + random.nextInt((int) (ends[group] - lowMarks[group]) + 3);
                ops.add(new StoreOp.TrimPrefix(group, low));
                estimated.set(group, replaced.get(group));
                lowMarks[group] = Math.max(lowMarks[group], low);
                ends[group] = Math.max(ends[group], low);
                log.headMap(lowMarks[group], false).clear();
            }
            case 1 -> {
                if (!appended && ends[group] > lowMarks[group]) {
                    long end =
                            lowMarks[group] + random.nextInt((int) (ends[group] - lowMarks[group]));
                    var first = log.ceilingEntry(end);
                    if (first != null && first.getValue().getLong(0) >= lowMarks[group]) {
                        ops.add(new StoreOp.TruncateSuffix(group, end));
                        estimated.set(group, replaced.get(group));
                        ends[group] = first.getValue().getLong(0);
                        log.tailMap(end, true).clear();
                    }
                }
            }
            case 2 -> {
                byte[] key = {(byte) random.nextInt(6)};
                ops.add(new StoreOp.DeleteState(group, key));
                states.remove(group + ":" + key[0]);
            }
            case 3, 4 -> {
                byte[] key = {(byte) random.nextInt(6)};
                byte[] value = new byte[random.nextInt(50)];
                random.nextBytes(value);
                ops.add(new StoreOp.PutState(group, key, value));
                states.put(group + ":" + key[0], value);
            }
            case 5 -> {
                if (random.nextInt(10) == 0 && !appended) {
                    ops.add(new StoreOp.DropLog(group));
                    log.clear();
                    lowMarks[group] = 0;
                    ends[group] = 0;
                    states.keySet().removeIf(k -> k.startsWith(group + ":"));
                }
            }
            default -> {
                int records = 1 + random.nextInt(20);
                int payload =
                        random.nextInt(10) == 0 ? random.nextInt(40_000) : random.nextInt(2_000);
                StoreOp.Append append =
                        Batches.append(group, ends[group], records, payload, random);
                ops.add(append);
                ends[group] += records;
                log.put(append.lastOffset(), append.batch());
            }
        }
        if (ops.isEmpty()) {
            ops.add(new StoreOp.DeleteState(99, new byte[1]));
        }
    }

    /** Replaces some runs of batches in one of the first two logs, or else sets its size. */
    StoreOp randomReplacement() {
        int group = random.nextInt(2);
        TreeMap<Long, ByteBuffer> log = logs.get((long) group);
        List<ByteBuffer> batches = new ArrayList<>();
        long base = lowMarks[group];
        for (long last : random.nextInt(3) == 0 ? List.<Long>of() : List.copyOf(log.keySet())) {
            if (random.nextInt(3) == 0) {
                long time = BatchFrame.maxTimestampMs(log.get(last), 0);
                batches.add(
                        Batches.of(
                                base,
                                (int) (last + 1 - base),
                                random.nextInt(1_500),
                                time,
                                random));
                log.subMap(base, last).clear();
                log.put(last, batches.getLast());
                base = last + 1;
            } else if (random.nextBoolean()) {
                base = last + 1;
            }
        }
        if (!batches.isEmpty()) {
            replaced.set(group);
            return new StoreOp.Replace(group, batches);
        }
        estimated.clear(group);
        return new StoreOp.SetSize(
                group, ends[group], log.values().stream().mapToLong(ByteBuffer::remaining).sum());
    }

    void check(Store target, String when) {
        ByteBuffer buffer = ByteBuffer.allocateDirect(1 << 20);
        for (int g = 0; g < GROUPS; g++) {
            TreeMap<Long, ByteBuffer> log = logs.get((long) g);
            long size = log.values().stream().mapToLong(ByteBuffer::remaining).sum();
            assertThat(target.bounds(g))
                    .as("%s group %d", when, g)
                    .isEqualTo(
                            new LogBounds(
                                    lowMarks[g],
                                    ends[g],
                                    estimated.get(g) ? target.bounds(g).sizeBytes() : size));
            buffer.clear();
            long at = lowMarks[g];
            while (at < ends[g]) {
                ReadOutcome outcome = target.read(g, at, Long.MAX_VALUE, buffer);
                if (outcome instanceof ReadOutcome.TooSmall) {
                    buffer.clear();
                    continue;
                }
                assertThat(outcome)
                        .as("%s group %d at %d", when, g, at)
                        .isInstanceOf(ReadOutcome.Batches.class);
                at = ((ReadOutcome.Batches) outcome).lastOffset() + 1;
            }
            assertThat(at).isEqualTo(ends[g]);
            checkOne(target, g, log, when);
            int group = g;
            TreeMap<String, byte[]> found = new TreeMap<>();
            target.forEachState(
                    g,
                    (key, value) -> {
                        found.put(group + ":" + key[0], value);
                        return true;
                    });
            assertThat(found.keySet())
                    .as("%s state of %d", when, g)
                    .isEqualTo(states.subMap(g + ":", (g + 1) + ":").keySet());
            found.forEach((k, v) -> assertThat(v).isEqualTo(states.get(k)));
        }
    }

    private void checkOne(
            Store target, int group, NavigableMap<Long, ByteBuffer> log, String when) {
        if (ends[group] == lowMarks[group]) {
            return;
        }
        long offset = lowMarks[group] + random.nextInt((int) (ends[group] - lowMarks[group]));
        ByteBuffer expected = log.ceilingEntry(offset).getValue();
        ByteBuffer one = ByteBuffer.allocate(expected.remaining());
        assertThat(target.read(group, offset, Long.MAX_VALUE, one))
                .as(when)
                .isInstanceOf(ReadOutcome.Batches.class);
        byte[] bytes = new byte[expected.remaining()];
        expected.duplicate().get(bytes);
        assertThat(Arrays.equals(one.array(), bytes)).as(when).isTrue();
        long time = random.nextInt((int) ends[group] + 1);
        OptionalLong byTime = OptionalLong.empty();
        for (ByteBuffer batch : log.values()) {
            if (BatchFrame.maxTimestampMs(batch, 0) >= time) {
                byTime = OptionalLong.of(Math.max(batch.getLong(0), lowMarks[group]));
                break;
            }
        }
        assertThat(target.offsetForTime(group, time, Long.MAX_VALUE)).as(when).isEqualTo(byTime);
    }
}
