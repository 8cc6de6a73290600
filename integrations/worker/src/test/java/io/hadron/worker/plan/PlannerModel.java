package io.hadron.worker.plan;

import io.hadron.client.admin.GroupInfo;
import io.hadron.operations.work.Progress;
import io.hadron.plugin.Split;
import io.hadron.plugin.Splits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** A naive source, its owned streams and their group, around the real planner. */
final class PlannerModel implements Planner.World, TrimPoint.Group {
    enum Bug {
        NONE(""),
        TRIM_PAST_DELAYED("trimmed"),
        TRIM_WITHOUT_FIRST_OUTSTANDING("trimmed"),
        TRIM_WITHOUT_LAST_OUTSTANDING("trimmed"),
        LOST_TURN_RELEASES("twice"),
        LOST_TURN_MOVES_ON("never read"),
        CHILDREN_LISTED_FIRST("before its parent"),
        OPEN_TASKS_IGNORED("more than parallel"),
        PROGRESS_FOLDED_AGAIN("count");

        final String symptom;

        Bug(String symptom) {
            this.symptom = symptom;
        }
    }

    private enum State {
        AHEAD,
        UNDECIDED,
        DELAYED,
        OUTSTANDING
    }

    private record Entry(List<Split> splits, State state) {}

    private final int seed;
    private final Bug bug;
    private final Random random;
    private final int parallel;
    private final List<Split> input = new ArrayList<>();
    private final List<Split> seen = new ArrayList<>();
    private final List<Progress.Read> progress = new ArrayList<>();
    private final TreeMap<Long, Entry> tasks = new TreeMap<>();
    private final Set<String> released = new HashSet<>();
    private final Set<String> ended = new HashSet<>();
    private PlanState state = PlanState.FIRST;
    private long head;
    private long end;
    private int offsetRequests;
    private boolean calm;

    PlannerModel(int seed, Bug bug) {
        this.seed = seed;
        this.bug = bug;
        random = new Random(seed);
        parallel = 1 + random.nextInt(4);
    }

    void play() throws InterruptedException {
        for (int step = 0; step < 120; step++) {
            switch (random.nextInt(6)) {
                case 0, 1 -> grow("s" + step);
                case 2 -> plan();
                case 3 -> input.removeIf(split -> seen.contains(split) && random.nextInt(4) == 0);
                default -> trim();
            }
        }
        calm = true;
        for (int step = 0; step < 60; step++) {
            plan();
            while (!tasks.isEmpty()) {
                move();
            }
        }
        Stream.concat(input.stream(), seen.stream())
                .forEach(split -> check(ended.contains(split.id()), split + " was never read"));
        check(
                state.sum().records() == progress.size() && state.sum().backlog() == 0,
                "the count is " + state.sum());
    }

    /** Even seeds have files, and odd ones also shards. */
    private void grow(String id) {
        if (seed % 2 == 0 || random.nextBoolean()) {
            input.add(Split.of(id, "", random.nextLong(Packer.MAX_BYTES)));
            return;
        }
        List<String> parents = new ArrayList<>(List.of("expired"));
        Stream.concat(input.stream(), seen.stream())
                .filter(Lineage::isShard)
                .map(Split::id)
                .distinct()
                .forEach(parents::add);
        Collections.shuffle(parents, random);
        input.add(
                new Split(
                        id, "", Split.ENDLESS, parents.stream().limit(random.nextInt(3)).toList()));
    }

    private boolean fault() {
        return !calm && random.nextInt(4) == 0;
    }

    private void plan() throws InterruptedException {
        long open = tasks.size() - delayed().count();
        Planner.Step step = new Planner(this, parallel, Duration.ofMillis(200)).turn(state);
        check(
                seed % 2 == 1 || step.tasks().size() <= Math.max(0, parallel - open),
                "more than parallel tasks are open");
        boolean lost = fault();
        if (!lost || bug == Bug.LOST_TURN_RELEASES) {
            step.tasks().forEach(this::release);
        }
        if (!lost || bug == Bug.LOST_TURN_MOVES_ON) {
            state = PlanState.decode(step.state().encode());
        }
    }

    private void release(List<Split> splits) {
        for (Split split : splits) {
            check(released.add(split.id()), split + " was released twice");
            split.after()
                    .forEach(parent ->
                            check(
                                    parent.equals("expired") || ended.contains(parent),
                                    split + " starts before its parent"));
        }
        tasks.put(end++, new Entry(splits, State.AHEAD));
    }

    private void trim() {
        long before = TrimPoint.of(this);
        check(tasks.headMap(before).isEmpty(), "an unfinished task was trimmed");
    }

    /** Takes one task to its next state. */
    private void move() {
        if (tasks.isEmpty()) {
            return;
        }
        long offset =
                Math.min(head, new ArrayList<>(tasks.keySet()).get(random.nextInt(tasks.size())));
        Entry task = Objects.requireNonNull(tasks.remove(offset));
        head = Math.max(head, offset + 1);
        List<State> later =
                Stream.of(State.values()).filter(next -> next.compareTo(task.state()) > 0).toList();
        if (!later.isEmpty()) {
            tasks.put(offset, new Entry(task.splits(), later.get(random.nextInt(later.size()))));
        } else if (random.nextBoolean()) {
            progress.add(new Progress.Read(1, 1, ""));
            tasks.put(end++, new Entry(task.splits(), State.AHEAD));
        } else {
            Split first = task.splits().getFirst();
            progress.add(new Progress.Read(1, 1, Lineage.isShard(first) ? first.id() : ""));
            task.splits().forEach(split -> ended.add(split.id()));
        }
    }

    private LongStream in(State wanted) {
        return tasks.entrySet().stream()
                .filter(task -> task.getValue().state() == wanted)
                .mapToLong(Map.Entry::getKey);
    }

    private LongStream delayed() {
        return in(State.DELAYED);
    }

    @Override
    public GroupInfo.Offsets offsets() {
        move();
        Bug blind =
                offsetRequests++ % 2 == 0
                        ? Bug.TRIM_WITHOUT_FIRST_OUTSTANDING
                        : Bug.TRIM_WITHOUT_LAST_OUTSTANDING;
        long oldest =
                LongStream.concat(in(State.UNDECIDED), in(State.OUTSTANDING)).min().orElse(-1);
        return new GroupInfo.Offsets(head, end, 0, bug == blind ? -1 : oldest);
    }

    @Override
    public long firstDelayed() {
        move();
        return bug == Bug.TRIM_PAST_DELAYED ? -1 : delayed().min().orElse(-1);
    }

    @Override
    public void list() {
        Splits store =
                split -> {
                    if (fault() && random.nextInt(4) == 0) {
                        throw new IllegalStateException("the listing broke off");
                    }
                    if (!seen.contains(split)) {
                        seen.add(split);
                    }
                };
        ParentsFirst ordered = new ParentsFirst(store, () -> {});
        Collections.shuffle(input, random);
        input.forEach(bug == Bug.CHILDREN_LISTED_FIRST ? store::add : ordered::add);
        ordered.finish(() -> {});
    }

    @Override
    public SeenStream.Page seen(long from, int maxSplits) {
        int to = (int) Math.min(seen.size(), from + (fault() ? random.nextInt(2) : maxSplits));
        return new SeenStream.Page(
                IntStream.range((int) from, to)
                        .mapToObj(at -> new SeenStream.Listed(at, seen.get(at)))
                        .toList(),
                to);
    }

    @Override
    public long seenFrom(long offset) {
        return seen.size() - offset;
    }

    @Override
    public Planner.Folded fold(long from, Progress.Sum sum) {
        int to = fault() ? random.nextInt((int) from, progress.size() + 1) : progress.size();
        List<Progress.Read> reads = progress.subList((int) from, to);
        Progress.Sum total = sum;
        for (Progress.Read read : reads) {
            total = total.plus(read);
        }
        List<String> shards =
                reads.stream().map(Progress.Read::endedShard).filter(id -> !id.isEmpty()).toList();
        return new Planner.Folded(total, shards, bug == Bug.PROGRESS_FOLDED_AGAIN ? from : to);
    }

    @Override
    public Planner.Load load() {
        long delayed = delayed().count();
        return new Planner.Load(
                bug == Bug.OPEN_TASKS_IGNORED ? 0 : tasks.size() - delayed, delayed);
    }

    private void check(boolean holds, String otherwise) {
        if (!holds) {
            throw new AssertionError("seed " + seed + ": " + otherwise);
        }
    }
}
