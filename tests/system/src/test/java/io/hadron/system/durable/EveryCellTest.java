package io.hadron.system.durable;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.survival.DurableState;
import io.hadron.core.survival.Fate;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Plays every cell of {@link DurableState}. All kinds share the cluster of a play. */
@Tag("slow")
@Timeout(900)
class EveryCellTest {
    /** A pattern for the kinds to play, such as {@code -Dhadron.state=SOURCES|JOBS}. */
    private static final String CHOSEN = System.getProperty("hadron.state", ".*");

    private static final int USERS_AT_ONCE = 10;

    private final Map<DurableState, User> users = new EnumMap<>(DurableState.class);
    private final Map<DurableState, Callable<Fate>> looks = new ConcurrentHashMap<>();
    private final Map<DurableState, Throwable> failures = new ConcurrentSkipListMap<>();

    private interface Step {
        void take(DurableState state, User user) throws Exception;
    }

    @Test
    void restore() throws Exception {
        play(Play.RESTORE);
    }

    @Test
    void plannedPromotion() throws Exception {
        play(Play.PLANNED_PROMOTION);
    }

    @Test
    void forcedPromotion() throws Exception {
        play(Play.FORCED_PROMOTION);
    }

    @Test
    void forcedRecovery() throws Exception {
        play(Play.FORCED_RECOVERY);
    }

    @Test
    void retention() throws Exception {
        play(Play.RETENTION);
    }

    @Test
    void compaction() throws Exception {
        play(Play.COMPACTION);
    }

    @Test
    void tier() throws Exception {
        play(Play.TIER);
    }

    boolean isTiered() {
        return false;
    }

    boolean isDense() {
        return false;
    }

    private void play(Play play) throws Exception {
        try (Scene scene = new Scene(play.hazard, isDense())) {
            for (DurableState state : DurableState.values()) {
                if (state.name().matches(CHOSEN)) {
                    users.put(
                            state,
                            new User(
                                    scene,
                                    state.name().toLowerCase(Locale.ROOT).replace('_', '-')));
                }
            }
            each((state, user) -> looks.put(state, plant(state, user)));
            if (isTiered()) {
                Play.moveToTier(scene);
            }
            play.prepare(scene);
            each((_, user) -> user.laterChange.run());
            play.strike(scene, () -> each((_, user) -> user.lateWork.run()));
            each((state, _) ->
                    assertThat(Objects.requireNonNull(looks.get(state)).call())
                            .isEqualTo(state.after(play.hazard).fate()));
        }
    }

    private static Callable<Fate> plant(DurableState state, User user) throws Exception {
        try {
            return Fixture.of(state).plant(user);
        } catch (User.Refused _) {
            return () -> Fate.REFUSED;
        }
    }

    /** A kind that fails drops out, and the others play on. */
    private void each(Step step) {
        try (ExecutorService threads = Executors.newFixedThreadPool(USERS_AT_ONCE)) {
            users.forEach((state, user) ->
                    threads.execute(() -> {
                        try {
                            step.take(state, user);
                        } catch (Exception | AssertionError e) {
                            failures.put(state, e);
                        }
                    }));
        }
        users.keySet().removeAll(failures.keySet());
    }

    @AfterEach
    void allCellsHold() {
        if (!failures.isEmpty()) {
            AssertionError all = new AssertionError("these kinds fail: " + failures.keySet());
            failures.forEach((state, cause) ->
                    all.addSuppressed(new AssertionError(state + ": " + cause, cause)));

            throw all;
        }
    }
}
