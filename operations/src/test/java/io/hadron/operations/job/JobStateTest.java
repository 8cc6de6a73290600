package io.hadron.operations.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.operations.job.JobState.Assignment;
import io.hadron.operations.job.JobState.Counts;
import io.hadron.operations.job.JobState.Phase;
import io.hadron.operations.job.JobStreams.Marks;
import io.hadron.operations.work.JobEnd;
import io.hadron.operations.work.JobListed;
import io.hadron.operations.work.StoredResult;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class JobStateTest {
    private static final int SEEDS = 500;
    private static final int STEPS = 60;

    /**
     * A job as a list of tasks, each open, done, or at a worker. It changes its phase event by
     * event.
     */
    private static final class Model {
        final List<String> tasks = new ArrayList<>();
        final Set<String> workers = new TreeSet<>();
        Phase phase = Phase.NOT_STARTED;
        Marks marks = new Marks(null, null, false);

        void step(Random random) {
            String worker = "w" + random.nextInt(2);
            switch (random.nextInt(24)) {
                case 0, 1, 2, 3 -> join(worker);
                case 4, 5 -> die(worker);
                case 6, 7, 8, 9 -> list(random.nextInt(5));
                case 10, 11, 12, 13, 14, 15 -> move(worker, "open", worker);
                case 16, 17, 18, 19 -> move(worker, worker, "done");
                case 20, 21, 22 -> move(worker, worker, "open");
                default -> end(random.nextInt(3));
            }
        }

        void join(String worker) {
            workers.add(worker);
            phase = phase == Phase.HALTED ? Phase.IN_PROGRESS : phase;
        }

        void die(String worker) {
            workers.remove(worker);
            Collections.replaceAll(tasks, worker, "open");
            phase = phase == Phase.IN_PROGRESS && workers.isEmpty() ? Phase.HALTED : phase;
        }

        void list(int total) {
            if (phase == Phase.NOT_STARTED && !workers.isEmpty()) {
                tasks.addAll(Collections.nCopies(total, "open"));
                marks = new Marks(new JobListed(total), null, false);
                phase = Phase.IN_PROGRESS;
            }
        }

        void move(String worker, String from, String to) {
            if (phase == Phase.IN_PROGRESS && workers.contains(worker) && tasks.contains(from)) {
                tasks.set(tasks.indexOf(from), to);
            }
        }

        void end(int way) {
            if (marks.end() == null) {
                StoredResult empty =
                        new StoredResult(StoredResult.Form.TEXT, 0, new byte[0], List.of());
                marks =
                        new Marks(
                                marks.listed(),
                                List.of(
                                                JobEnd.done(1, empty),
                                                JobEnd.failed(1, "x"),
                                                JobEnd.cancelled(1))
                                        .get(way),
                                false);
                phase = List.of(Phase.DONE, Phase.ERROR, Phase.CANCELLED).get(way);
                tasks.replaceAll(task -> task.equals("done") ? task : "open");
            }
        }

        long count(String prefix) {
            return tasks.stream().filter(task -> task.startsWith(prefix)).count();
        }

        /** Either the reports are old, or the planner holds a lease. */
        Counts observed(Random random) {
            int extra = random.nextInt(3);
            boolean oldReports = random.nextBoolean();
            return new Counts(
                    count("done"),
                    count("w") + (oldReports ? extra : 0),
                    count("w") + (oldReports ? 0 : extra),
                    !workers.isEmpty());
        }

        Assignment assignment() {
            Set<Boolean> held = new HashSet<>();
            tasks.stream()
                    .filter(task -> !task.equals("done"))
                    .forEach(task -> held.add(workers.contains(task)));
            if (held.size() == 2) {
                return Assignment.PARTIAL;
            }
            return held.contains(true) ? Assignment.FULL : Assignment.NONE;
        }
    }

    /** Returns the phases and assignments that occurred. */
    private static Set<Object> compare(UnaryOperator<Counts> bug) {
        Set<Object> reached = new HashSet<>();
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            Model model = new Model();
            for (int step = 0; step < STEPS; step++) {
                model.step(random);
                JobState state = JobState.of(model.marks, bug.apply(model.observed(random)));
                assertThat(
                                List.<Object>of(
                                        state.phase(),
                                        state.assignment(),
                                        state.open(),
                                        state.running(),
                                        state.done()))
                        .as("seed %d, step %d", seed, step)
                        .isEqualTo(
                                List.<Object>of(
                                        model.phase,
                                        model.assignment(),
                                        model.count("open"),
                                        model.count("w"),
                                        model.count("done")));
                Collections.addAll(reached, state.phase(), state.assignment());
            }
        }
        return reached;
    }

    @Test
    void stateAndAssignmentAgreeWithAModel() {
        assertThat(compare(counts -> counts))
                .hasSize(Phase.values().length + Assignment.values().length);
    }

    @Test
    void theModelFindsPlantedBugs() {
        List<UnaryOperator<Counts>> bugs =
                List.of(
                        seen ->
                                new Counts(
                                        seen.results(),
                                        seen.reported(),
                                        seen.reported(),
                                        seen.staffed()),
                        seen ->
                                new Counts(
                                        seen.results(),
                                        seen.leased(),
                                        seen.leased(),
                                        seen.staffed()),
                        seen -> new Counts(seen.results(), seen.reported(), seen.leased(), true));
        bugs.forEach(
                bug -> assertThatThrownBy(() -> compare(bug)).isInstanceOf(AssertionError.class));
    }

    @Test
    void countsOfDifferentMomentsNeverExceedTheTotal() {
        Marks five = new Marks(new JobListed(5), null, false);
        assertThat(JobState.of(five, new Counts(4, 3, 3, true)))
                .isEqualTo(new JobState(Phase.IN_PROGRESS, 5, 1, 4));
        assertThat(JobState.of(five, new Counts(6, 1, 1, true)))
                .isEqualTo(new JobState(Phase.IN_PROGRESS, 5, 0, 5));
    }
}
