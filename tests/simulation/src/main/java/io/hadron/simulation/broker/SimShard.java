package io.hadron.simulation.broker;

import io.hadron.control.shard.Shard;
import io.hadron.control.shard.ShardTimer;
import io.hadron.simulation.world.Dice;
import io.hadron.simulation.world.Life;
import io.hadron.storage.Store;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A shard whose turns are events of the simulation. */
final class SimShard extends Shard {

    private final Life life;
    private final Dice dice;
    private final Deque<Runnable> inbox = new ArrayDeque<>();
    private boolean inTurn;
    private boolean borrowed;
    private boolean isPlanned;
    private long wakeMs = Long.MAX_VALUE;

    SimShard(Store store, long tailBytes, Life life, Dice dice) {
        super(store, tailBytes);
        this.life = life;
        this.dice = dice;
    }

    @Override
    public void execute(Runnable task) {
        inbox.add(task);
        plan();
    }

    private void plan() {
        if (!isPlanned && !inTurn) {
            isPlanned = true;
            life.after(
                    dice.between(0, 1),
                    () -> {
                        isPlanned = false;
                        run(this::turn);
                    });
        }
    }

    @Override
    public void executeHere(Runnable task) {
        if (inTurn || !inbox.isEmpty() || dice.chance(0.5)) {
            execute(task);
        } else {
            run(() -> {
                borrowed = true;
                task.run();
                endTurn();
            });
        }
    }

    private void run(Runnable turn) {
        inTurn = true;
        try {
            turn.run();
        } finally {
            inTurn = false;
            borrowed = false;
        }
        if (!inbox.isEmpty()) {
            plan();
        }
        wakeFor(nextTimer());
    }

    private void wakeFor(@Nullable ShardTimer timer) {
        if (timer == null) {
            return;
        }
        long dueMs = TimeUnit.NANOSECONDS.toMillis(timer.dueNanos());
        if (dueMs < wakeMs) {
            wakeMs = dueMs;
            life.after(
                    Math.max(0, dueMs - life.now()),
                    () -> {
                        if (wakeMs <= life.now()) {
                            wakeMs = Long.MAX_VALUE;
                        }
                        run(this::turn);
                    });
        }
    }

    @Override
    public long nanoTime() {
        return TimeUnit.MILLISECONDS.toNanos(life.now());
    }

    @Override
    protected boolean isTurnOfCaller() {
        return inTurn;
    }

    @Override
    public boolean isBorrowed() {
        return borrowed;
    }

    @Override
    protected @Nullable Runnable poll() {
        return inbox.poll();
    }

    @Override
    public String toString() {
        return "the simulated shard";
    }
}
