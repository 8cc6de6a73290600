package io.hadron.history.ledger;

import io.hadron.history.ledger.Ledger.Standing;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/** The books of one order, and their checks. */
final class Account {
    final Map<Work, Set<String>> keys = new LinkedHashMap<>();
    final Map<Work, Integer> mishaps = new LinkedHashMap<>();
    final Set<Work> declined = new LinkedHashSet<>();
    final Map<Work, Integer> givenUp = new LinkedHashMap<>();

    /** The works that have met an ordinary day, which is no reason to fail. */
    final Set<Work> healthy = new LinkedHashSet<>();

    final Set<Work> unusable = new LinkedHashSet<>();
    final Set<Work> returned = new LinkedHashSet<>();

    /** The type of each event that must arrive, by its id. */
    final Map<String, String> owed = new LinkedHashMap<>();

    /** The ids of the events that each wait has passed on. */
    final Map<String, Set<String>> received = new LinkedHashMap<>();

    /** The types of the waits that got no event. */
    final List<String> missed = new ArrayList<>();

    final List<String> story = new ArrayList<>();
    boolean placed;
    boolean excused;
    int charges;
    int shipments;
    int refunds;

    void book(Work.Kind kind) {
        switch (kind) {
            case CHARGE -> charges++;
            case SHIP -> shipments++;
            case REFUND -> refunds += charges > 0 ? 1 : 0;
            case OTHER -> {}
        }
    }

    void check(Standing standing, BiConsumer<Promise, String> breach) {
        keys.forEach((work, used) -> {
            if (used.size() > 1) {
                breach.accept(Promise.W2, "had the keys " + used + " for " + work.step());
            }
        });
        checkBalance(standing, breach);
        checkOutcome(standing, breach);
        checkEvents(breach);
    }

    private void checkBalance(Standing standing, BiConsumer<Promise, String> breach) {
        int settled = shipments + refunds;
        boolean forgotten = charges > settled && standing == Standing.ENDED;
        if (charges > 1 || settled > 1 || forgotten) {
            breach.accept(
                    Promise.W3,
                    "is %s with %d charges, %d shipments and %d refunds"
                            .formatted(standing, charges, shipments, refunds));
        }
    }

    /** A failure that nothing outside the broker explains is the broker's doing. */
    private void checkOutcome(Standing standing, BiConsumer<Promise, String> breach) {
        if (excused) {
            return;
        }
        givenUp.forEach((work, attempts) -> {
            int failed = mishaps.getOrDefault(work, 0);
            if (failed < attempts && !declined.contains(work) && !unusable.contains(work)) {
                breach.accept(
                        healthy.contains(work) ? Promise.H1 : Promise.W4,
                        "was given up at %s, where only %d of %d attempts failed"
                                .formatted(work.step(), failed, attempts));
            }
        });
        boolean smooth =
                placed
                        && mishaps.isEmpty()
                        && declined.isEmpty()
                        && unusable.isEmpty()
                        && missed.isEmpty();
        boolean fulfilled =
                standing == Standing.ENDED && charges > 0 && shipments > 0 && refunds == 0;
        if (smooth && !fulfilled) {
            breach.accept(
                    healthy.isEmpty() ? Promise.W4 : Promise.H1,
                    "met no trouble, but is %s with %d charges, %d shipments and %d refunds"
                            .formatted(standing, charges, shipments, refunds));
        }
    }

    private void checkEvents(BiConsumer<Promise, String> breach) {
        Set<String> arrived = new LinkedHashSet<>();
        received.forEach((wait, ids) -> {
            if (ids.size() > 1) {
                breach.accept(Promise.W5, "got the events " + ids + " for the one wait " + wait);
            }
            for (String id : ids) {
                if (!arrived.add(id)) {
                    breach.accept(Promise.W5, "got the event " + id + " twice");
                }
            }
        });
        owed.forEach((id, type) -> {
            if (missed.contains(type) && !arrived.contains(id)) {
                breach.accept(Promise.W5, "waited in vain for the acknowledged event " + id);
            }
        });
    }
}
