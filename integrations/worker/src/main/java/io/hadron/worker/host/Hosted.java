package io.hadron.worker.host;

import io.hadron.operations.work.Document;
import io.hadron.operations.work.Report;
import io.hadron.plugin.Fatal;
import io.hadron.worker.context.Scope;
import io.hadron.worker.context.Site;
import io.hadron.worker.report.Activity;
import io.hadron.worker.turn.Slots;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * One connector or job on this worker: its present opening, and older ones that drain. One thread
 * at a time changes it; any thread may read the openings and the report.
 */
final class Hosted {
    /** Bounds the threads of code that hangs in each new opening. */
    private static final int MAX_OPENINGS = 16;

    private final Site site;
    private final Opener opener;
    private final Slots slots;
    private final Activity activity;
    private final List<Opening> openings = new CopyOnWriteArrayList<>();
    private @Nullable Opening current;
    private List<Long> version = List.of();
    private int failures;
    private long endedNanos;
    private Duration delay = Duration.ZERO;
    private volatile boolean dormant;

    Hosted(Site site, Opener opener, Slots slots, Document document) {
        this.site = site;
        this.opener = opener;
        this.slots = slots;
        this.activity =
                new Activity(
                        document.ref().kind(), document.name(), document.id(), site.scrubber());
    }

    /** Moves one step towards running this version. */
    void follow(Document document, @Nullable Document account) {
        List<Long> wanted =
                account == null
                        ? List.of(document.revision())
                        : List.of(document.revision(), account.id(), account.revision());
        openings.forEach(Opening::check);
        if (!wanted.equals(version)) {
            version = wanted;
            failures = 0;
            end(Duration.ZERO);
        } else if (current != null) {
            review(current);
        }
        openings.removeIf(Opening::hasEnded);
        if (current == null && mayOpen()) {
            if (openings.isEmpty()) {
                activity.recoveredExcept(this);
            }
            Opening next = new Opening(new Scope(site, document, account, activity), opener, slots);
            next.start();
            openings.add(next);
            current = next;
            dormant = false;
        }
    }

    private boolean mayOpen() {
        if (openings.size() >= MAX_OPENINGS) {
            activity.retrying(
                    this,
                    new IllegalStateException(
                            "Too many earlier versions still run. If this lasts, restart worker "
                                    + site.worker()
                                    + "."));
            return false;
        }
        return Duration.ofNanos(System.nanoTime() - endedNanos).compareTo(delay) >= 0
                && openings.stream().noneMatch(Opening::blocksSuccessor);
    }

    private void review(Opening opening) {
        Throwable failure = opening.failure();
        if (failure != null) {
            failures = opening.hasRunFor(site.timing().lastRetry()) ? 1 : failures + 1;
            activity.troubled(this, healthAfter(failure), failure);
            end(site.timing().backoff(failures, failure));
        } else if (opening.rest().isPositive()) {
            failures = 0;
            dormant = true;
            activity.recovered(this);
            end(opening.rest());
        } else if (opening.scope().wantsReopening()) {
            end(Duration.ZERO);
        } else if (opening.hasRunFor(site.timing().poll().dividedBy(2))) {
            activity.recovered(this);
        }
    }

    private static Report.Health healthAfter(Throwable failure) {
        if (failure instanceof Opener.Refusal) {
            return Report.Health.REFUSED;
        }
        return failure instanceof Fatal ? Report.Health.PARKED : Report.Health.RETRYING;
    }

    private void end(Duration pause) {
        if (current != null) {
            current.stop();
            current = null;
        }
        endedNanos = System.nanoTime();
        delay = pause;
    }

    /** Skips the back-off, since the cause of the failure may be gone. */
    void retryNow() {
        if (failures > 0) {
            failures = 0;
            delay = Duration.ZERO;
        }
    }

    /** Drains or interrupts the work. Returns true when nothing of it is left. */
    boolean withdraw(boolean interrupt) {
        end(Duration.ZERO);
        dormant = true;
        openings.forEach(interrupt ? Opening::abort : Opening::check);
        openings.removeIf(Opening::hasEnded);
        return openings.isEmpty();
    }

    List<Opening> openings() {
        return openings;
    }

    /** Empty for finished jobs, so that they do not fill the reports. */
    Optional<Report.Work> report() {
        List<Report.Running> tasks =
                openings.stream()
                        .flatMap(opening -> opening.pool().stream())
                        .flatMap(pool -> pool.running().stream())
                        .toList();
        return dormant && openings.isEmpty()
                ? Optional.empty()
                : Optional.of(activity.report(tasks));
    }
}
