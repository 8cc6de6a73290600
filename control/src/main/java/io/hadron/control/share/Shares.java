package io.hadron.control.share;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/**
 * Divides a limit, in any unit, among teams. A team may hold 7/8 of the room that other teams
 * leave. So a lone team has nearly all of it, and busy teams approach equal parts as they give back
 * and take again. Near the limit a team leaves as much as it holds, and the last 1/128 is for
 * administrators. Nothing is taken away from a holder. Thread-safe.
 */
public final class Shares {
    /** Tests lower the limits of {@link #large} with this system property. */
    public static final String LARGE_LIMIT_PROPERTY = "hadron.dev.large-limit";

    private final long limit;
    private final AtomicLong used = new AtomicLong();

    /** Counted apart, so that an unsecured node takes no lock. */
    private final AtomicLong unlimited = new AtomicLong();

    private final Map<Team, Long> held = new ConcurrentHashMap<>();

    public Shares(long limit) {
        this.limit = limit;
    }

    /** Divides a limit that has no setting, and takes long to fill. */
    public static Shares large(long limit) {
        return new Shares(Long.getLong(LARGE_LIMIT_PROPERTY, limit));
    }

    /**
     * The rule, for a table that counts by itself.
     *
     * @param own the amount of the team, with the new entry
     * @param all the amount of all teams, with the new entry
     */
    public static boolean allows(Team team, long own, long all, long limit) {
        if (team.equals(Team.UNLIMITED)) {
            return all <= limit;
        }
        long last = team.equals(Team.ADMINISTRATORS) ? 0 : limit / 128 + Math.min(own, limit / 32);
        return limit - all >= Math.max(own / 7, last);
    }

    /**
     * Chooses the entry that a full table drops: the first one of the teams with the most entries.
     *
     * @param entries at least one, the least valuable first
     */
    public static <T> T toDrop(Collection<T> entries, Function<T, Team> owner) {
        List<Team> owners = entries.stream().map(owner).toList();
        return Collections.max(
                entries,
                Comparator.comparingInt(
                        entry -> Collections.frequency(owners, owner.apply(entry))));
    }

    /** Returns false, and takes nothing, if the team's share has no room. */
    public boolean tryTake(Team team, long amount) {
        return tryTake(team, amount, limit);
    }

    /** As {@link #tryTake(Team, long)}, under another limit for this one amount. */
    public boolean tryTake(Team team, long amount, long ceiling) {
        long own = count(team, amount);
        for (long before = used.get();
                allows(team, own, before + amount, ceiling);
                before = used.get()) {
            if (used.compareAndSet(before, before + amount)) {
                return true;
            }
        }
        count(team, -amount);
        return false;
    }

    public boolean hasRoom(Team team, long amount) {
        return allows(team, held(team) + amount, used() + amount, limit);
    }

    /** Returns the largest amount that the team may take now, up to the wanted one. */
    public long room(Team team, long wanted) {
        long fits = 0;
        for (long step = Long.highestOneBit(wanted); step > 0; step /= 2) {
            if (fits + step <= wanted && hasRoom(team, fits + step)) {
                fits += step;
            }
        }
        return fits;
    }

    /** Counts an amount that cannot be refused any more. */
    public void take(Team team, long amount) {
        count(team, amount);
        used.addAndGet(amount);
    }

    public void give(Team team, long amount) {
        take(team, -amount);
    }

    /** Passes an amount to another team, even beyond its share. */
    public void move(Team from, Team to, long amount) {
        count(to, amount);
        count(from, -amount);
    }

    private long count(Team team, long change) {
        if (team.equals(Team.UNLIMITED)) {
            return unlimited.addAndGet(change);
        }
        if (change == 0) {
            return held(team);
        }
        Long sum = held.merge(team, change, (a, b) -> a + b == 0 ? null : a + b);
        return sum == null ? 0 : sum;
    }

    public long held(Team team) {
        return team.equals(Team.UNLIMITED) ? unlimited.get() : held.getOrDefault(team, 0L);
    }

    public long used() {
        return used.get();
    }

    public long limit() {
        return limit;
    }

    /**
     * Words a refusal. It names no other team.
     *
     * @param what the unit in the plural, such as {@code connections}
     */
    public String refusal(Team team, String what) {
        long own = held(team);
        return own == 0 || team.equals(Team.UNLIMITED)
                ? "this node has no room left among its " + limit + " " + what
                : team.name()
                        + " holds its fair share of this node's "
                        + what
                        + ": "
                        + own
                        + " of "
                        + limit;
    }
}
