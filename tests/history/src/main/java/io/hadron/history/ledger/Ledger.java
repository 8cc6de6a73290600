package io.hadron.history.ledger;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/**
 * A card service and a warehouse with common books. They do a work once for each idempotency key,
 * and give a repeated call the first answer. Customers, workers and operators note here what they
 * did and saw, and {@link #check} then judges the {@link Promise promises}. Any thread.
 */
public final class Ledger {

    /** The answer that a caller gets. */
    public enum Answer {
        DONE,
        /** The key has had no effect, and will never have one. */
        DECLINED,
        /** The call or its answer was lost. */
        UNKNOWN
    }

    /** The fate of a call on its way. */
    public enum Luck {
        ANSWERED,
        CALL_LOST,
        ANSWER_LOST
    }

    /** The last state of an order, as an operator sees it. */
    public enum Standing {
        OPEN,
        PARKED,
        /** No open or parked instance has the order. */
        ENDED
    }

    /** The sums of the books. {@code repeats} counts the calls that were dropped for their key. */
    public record Totals(int orders, int charges, int shipments, int refunds, int repeats) {}

    private final Predicate<Work> declines;
    private final Map<String, Account> accounts = new LinkedHashMap<>();
    private final Map<String, Answer> answers = new LinkedHashMap<>();
    private final Map<String, Work> owners = new LinkedHashMap<>();
    private final Set<Breach> noticed = new LinkedHashSet<>();
    private final Set<Decision> decisions = new LinkedHashSet<>();
    private Set<Decision> standing = Set.of();
    private int repeats;

    /**
     * @param declines says whether the services refuse a work. It is asked once for each key.
     */
    public Ledger(Predicate<Work> declines) {
        this.declines = declines;
    }

    /** Calls a service. A lost call or answer counts as a {@link #mishap}. */
    public synchronized Answer call(Work work, String key, Luck luck) {
        Account account = account(work.order());
        account.keys.computeIfAbsent(work, _ -> new LinkedHashSet<>()).add(key);
        Work owner = owners.computeIfAbsent(key, _ -> work);
        if (!owner.equals(work)) {
            noticed.add(
                    new Breach(
                            Promise.W1,
                            work.order(),
                            "had the key %s for %s, as had %s for %s"
                                    .formatted(key, work.step(), owner.order(), owner.step())));
        }
        checkStanding(work);
        Answer answer = luck == Luck.CALL_LOST ? Answer.UNKNOWN : serve(account, work, key);
        account.story.add(work.step() + " " + answer);
        if (luck == Luck.ANSWERED) {
            return answer;
        }
        mishap(work, luck.name());
        return Answer.UNKNOWN;
    }

    private void checkStanding(Work work) {
        List<Decision> against =
                new ArrayList<>(
                        List.of(new Decision.Finished(work), new Decision.Ended(work.order())));
        if (work.kind() == Work.Kind.CHARGE || work.kind() == Work.Kind.SHIP) {
            against.add(new Decision.Cancelled(work.order()));
        }
        against.retainAll(standing);
        if (!against.isEmpty()) {
            noticed.add(
                    new Breach(
                            Promise.W6,
                            work.order(),
                            "was called for " + work.step() + " despite " + against));
        }
    }

    private Answer serve(Account account, Work work, String key) {
        Answer answer = answers.get(key);
        if (answer == null) {
            answer = declines.test(work) ? Answer.DECLINED : Answer.DONE;
            answers.put(key, answer);
            if (answer == Answer.DONE) {
                account.book(work.kind());
            }
        } else {
            repeats++;
        }
        if (answer == Answer.DECLINED) {
            account.declined.add(work);
        }
        return answer;
    }

    /**
     * Tells an operator or a compensation whether a key has had its effect. An unused key is
     * blocked, so that a call that is still on its way cannot make the answer wrong.
     */
    public synchronized boolean lookUp(String key) {
        return answers.computeIfAbsent(key, _ -> Answer.DECLINED) == Answer.DONE;
    }

    /** The order's trigger was acknowledged. Unless it meets trouble, it must be shipped. */
    public synchronized void placed(String order) {
        note(order, "placed").placed = true;
        decided(new Decision.Placed(order));
    }

    /** Notes a decision that the broker has confirmed. */
    public synchronized void decided(Decision decision) {
        decisions.add(decision);
    }

    /** Returns the decisions so far. Take them before a backup or a planned promotion begins. */
    public synchronized List<Decision> point() {
        return List.copyOf(decisions);
    }

    /**
     * Another cluster goes on from a {@link #point}: its decisions stand, and later ones may be
     * lost. The workers of the former cluster must make no further calls.
     */
    public synchronized void resumeFrom(List<Decision> point) {
        standing = new LinkedHashSet<>(point);
        decisions.clear();
        decisions.addAll(point);
    }

    /**
     * Judges W1, W2 and W6, which also hold after a loss that the operator has accepted.
     *
     * @param known tells whether the cluster has an order, open or ended
     */
    public synchronized List<Breach> checkSurvival(Predicate<String> known) {
        List<Breach> found = new ArrayList<>(check(_ -> Standing.OPEN));
        found.removeIf(
                breach -> !List.of(Promise.W1, Promise.W2, Promise.W6).contains(breach.promise()));
        for (Decision decision : standing) {
            if (decision instanceof Decision.Placed(String order)
                    && !standing.contains(new Decision.Ended(order))
                    && !known.test(order)) {
                found.add(
                        new Breach(Promise.W6, order, "was placed before the point, but is gone"));
            }
        }
        return found;
    }

    /**
     * Judges W7, when the workflow has read its whole input.
     *
     * @param begun tells whether an order has ever had an instance
     */
    public synchronized List<Breach> checkStarts(Predicate<String> begun) {
        return accounts.entrySet().stream()
                .filter(account -> account.getValue().placed && !begun.test(account.getKey()))
                .map(lost -> new Breach(Promise.W7, lost.getKey(), "was placed, but never began"))
                .toList();
    }

    /**
     * A reader has found an output to which its handler gave no key.
     *
     * @param key empty = the record has none
     */
    public synchronized void published(String order, String step, String key) {
        if (!key.equals(order)) {
            noticed.add(
                    new Breach(
                            Promise.W8,
                            order,
                            "has an output of " + step + " with the key '" + key + "'"));
        }
    }

    /** An attempt failed for a reason outside the broker: its worker died, or took too long. */
    public synchronized void mishap(Work work, String why) {
        note(work.order(), work.step() + " " + why).mishaps.merge(work, 1, Integer::sum);
    }

    /** The handler has answered "later", without a call. That is no mishap. */
    public synchronized void postponed(Work work) {
        note(work.order(), work.step() + " later").healthy.add(work);
    }

    /** The handler has returned a further output, which the newest revision declares. */
    public synchronized void deployed(Work work) {
        note(work.order(), work.step() + " by a new worker").healthy.add(work);
    }

    /** The handler has returned a result that cannot be stored, so the work may be parked. */
    public synchronized void unusable(Work work) {
        note(work.order(), work.step() + " unusable").unusable.add(work);
    }

    /**
     * The broker has heard that the handler has returned, although it has not stored the result.
     */
    public synchronized void returned(Work work) {
        note(work.order(), work.step() + " returned").returned.add(work);
    }

    /** A work was left to its compensation. */
    public synchronized void compensated(Work work) {
        if (account(work.order()).returned.contains(work)) {
            noticed.add(
                    new Breach(
                            Promise.H1,
                            work.order(),
                            "was compensated at " + work.step() + ", whose handler had returned"));
        }
    }

    /** A work has lost its last two attempts to the same neighbour, which killed their worker. */
    public synchronized void draggedDown(Work victim, Work killer) {
        noticed.add(
                new Breach(
                        Promise.H1,
                        victim.order(),
                        "came back at "
                                + victim.step()
                                + " beside "
                                + killer.order()
                                + ", which killed its worker again"));
    }

    /** Notes the reason that an operator finds for a work that was given up. */
    public synchronized void explained(Work work, String reason) {
        if (reason.isBlank()) {
            noticed.add(
                    new Breach(
                            Promise.H2,
                            work.order(),
                            "was given up at " + work.step() + " without a reason"));
        }
    }

    /** Frees an order from W4, for example as it was cancelled. A fault of a node is no excuse. */
    public synchronized void excuse(String order, String why) {
        note(order, why).excused = true;
    }

    /** A work that may take so many attempts was seen parked, or as the cause of a compensation. */
    public synchronized void givenUp(Work work, int attempts) {
        note(work.order(), work.step() + " given up").givenUp.put(work, attempts);
    }

    /** An event was acknowledged after the order's trigger, and before its wait's time limit. */
    public synchronized void acknowledged(String order, String type, String eventId) {
        note(order, eventId + " acknowledged").owed.put(eventId, type);
    }

    /** A wait of {@code order} has passed on an event that was sent for {@code addressee}. */
    public synchronized void received(String order, String wait, String eventId, String addressee) {
        Account account = note(order, wait + " got " + eventId);
        account.received.computeIfAbsent(wait, _ -> new LinkedHashSet<>()).add(eventId);
        if (!addressee.equals(order)) {
            noticed.add(new Breach(Promise.W5, order, "got an event of " + addressee));
        }
    }

    /** A wait for this type has reached its time limit, or still waits at the end. */
    public synchronized void missed(String order, String type) {
        note(order, "no " + type).missed.add(type);
    }

    /** Judges the books. Call it when the faults have ended and the workflow is at rest. */
    public synchronized List<Breach> check(Function<String, Standing> standings) {
        List<Breach> found = new ArrayList<>(noticed);
        accounts.forEach((order, account) ->
                account.check(
                        standings.apply(order),
                        (promise, text) ->
                                found.add(
                                        new Breach(promise, order, text + ": " + account.story))));
        return found;
    }

    public synchronized Totals totals() {
        return new Totals(
                accounts.size(),
                sum(account -> account.charges),
                sum(account -> account.shipments),
                sum(account -> account.refunds),
                repeats);
    }

    private int sum(ToIntFunction<Account> figure) {
        return accounts.values().stream().mapToInt(figure).sum();
    }

    private Account note(String order, String text) {
        Account account = account(order);
        account.story.add(text);
        return account;
    }

    private Account account(String order) {
        return accounts.computeIfAbsent(order, _ -> new Account());
    }
}
