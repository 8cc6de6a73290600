package io.hadron.operations.deadletter;

import io.hadron.client.Fault;
import io.hadron.client.HadronException;
import io.hadron.client.Message;
import io.hadron.client.StartAt;
import io.hadron.client.internal.ClientTools;
import io.hadron.client.internal.pull.Claim;
import io.hadron.client.internal.pull.Offer;
import io.hadron.client.internal.pull.Puller;
import io.hadron.core.text.Plural;
import io.hadron.operations.Call;
import io.hadron.operations.Deadline;
import io.hadron.operations.Figures;
import io.hadron.operations.OperationFailure;
import io.hadron.proto.ErrorCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * Sends dead letters back. A consumer group on the dead-letter stream remembers which letters were
 * sent, so that the next redrive sends only new ones. A letter that cannot be sent, or is not
 * chosen, stays with that group.
 */
final class Redriving {
    static final Duration LEASE = Duration.ofMinutes(10);

    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration LOOK = Duration.ofSeconds(1);
    private static final Duration QUIET = Duration.ofSeconds(2);
    private static final int BATCH = 100;
    private static final int MOST_LISTED = 1_000;

    /** The default {@code maxOutstanding}: beyond it, the group hands out no further letter. */
    private static final long MOST_PASSED = 1_000_000;

    private record Taken(Offer<Message> offer, CompletableFuture<Claim> claim) {}

    private record Sending(Message letter, Claim claim, CompletableFuture<?> receipt) {}

    private final Call call;
    private final LetterOwner owner;
    private final RedriveOrder order;
    private final Allowance allowance;
    private final RedriveProgress progress;
    private final PurgeMarks purged;
    private final PassedLetters passed;
    private final LetterSender sender;
    private final List<String> sentLetters = new ArrayList<>();
    private final List<RedriveResult.Kept> keptLetters = new ArrayList<>();
    private long sent;
    private long kept;
    private boolean toldOfWait;

    /** A missing right ends the redrive once its batch is settled. */
    private @Nullable HadronException forbidden;

    Redriving(
            Call call,
            LetterOwner owner,
            RedriveOrder order,
            Allowance allowance,
            SentBefore sentBefore) {
        this.call = call;
        this.owner = owner;
        this.order = order;
        this.allowance = allowance;
        this.progress = new RedriveProgress(call, owner, order);
        this.purged = PurgeMarks.ask(call, owner);
        this.passed = new PassedLetters(progress);
        this.sender = new LetterSender(call, owner, order, allowance, sentBefore);
    }

    RedriveResult run() {
        LetterStates states = look();
        long sentBefore =
                order.cursor().isEmpty()
                        ? order.letters().stream()
                                .distinct()
                                .filter(letter -> states.of(letter).equals(LetterStates.SENT))
                                .count()
                        : 0;
        takeTurns(states);
        return new RedriveResult(
                LetterOwnerName.of(owner),
                owner.letters(),
                sent,
                kept,
                sentBefore,
                hasMore(),
                sentLetters,
                keptLetters,
                hasMore() ? progress.cursor(sent) : null);
    }

    private long wanted() {
        return order.count() - progress.earlierSent() - sent;
    }

    private boolean hasMore() {
        return wanted() > 0 && !progress.isDone();
    }

    private void takeTurns(LetterStates first) {
        for (LetterStates states = first; hasMore(); states = look()) {
            if (progress.isBehindAnother(states)) {
                tellOfWait();
                pause();
            } else {
                join();
            }
            if (!hasMore() || allowance.deadline().isOver()) {
                return;
            }
        }
    }

    private void pause() {
        try {
            Thread.sleep(POLL);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw interrupted(
                    HadronException.of(
                            Fault.of(ErrorCode.CANCELLED, "the wait was interrupted"), e));
        }
    }

    private void join() {
        try (Puller<Message> puller =
                        ClientTools.pullMessages(
                                call.client()
                                        .subscription(owner.letters())
                                        .group(owner.memory())
                                        .member(progress.member())
                                        .from(StartAt.first())
                                        .createGroup(),
                                allowance.memory());
                passed;
                sender) {
            pull(puller);
        } catch (CompletionException e) {
            throw e.getCause() instanceof HadronException cause ? interrupted(cause) : e;
        }
    }

    private void pull(Puller<Message> puller) {
        Deadline nextLook = Deadline.after(LOOK);
        Deadline quiet = Deadline.after(QUIET);
        do {
            long begunNanos = System.nanoTime();
            List<Offer<Message>> offers = next(puller);
            send(offers);
            if (forbidden != null) {
                throw interrupted(forbidden);
            }
            if (offers.isEmpty() || nextLook.isOver()) {
                if (progress.isBehindAnother(look())) {
                    return;
                }
                nextLook = Deadline.after(LOOK);
            }
            if (!offers.isEmpty()) {
                progress.worked(System.nanoTime() - begunNanos);
                quiet = Deadline.after(QUIET);
            } else if (quiet.isOver() && hasMore()) {
                passed.letGo();
                tellOfWait();
            }
        } while (hasMore() && !allowance.deadline().isOver());
    }

    private List<Offer<Message>> next(Puller<Message> puller) {
        try {
            return puller.pull(BATCH, POLL).join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof HadronException cause
                    && cause.code() == ErrorCode.UNAVAILABLE
                    && puller.isOpen()) {
                return List.of();
            }
            throw e;
        }
    }

    private LetterStates look() {
        LetterStates states = LetterStates.ask(call, owner);
        progress.passFinished(states);
        String memory = owner.namespace() + "/" + owner.memory();
        if (states.paused() && hasMore()) {
            throw OperationFailure.failed(
                    "the group "
                            + memory
                            + " is paused; "
                            + Plural.of(sent, "letter was", "letters were")
                            + " sent",
                    "hadron group resume " + memory);
        }
        boolean chooses = order.reason() != null || !order.letters().isEmpty();
        if (chooses
                && hasMore()
                && states.partitions().values().stream()
                        .anyMatch(part -> part.counts().outstanding() >= MOST_PASSED)) {
            throw OperationFailure.failed(
                    "a redrive passes over at most "
                            + Figures.count(MOST_PASSED)
                            + " letters; "
                            + Plural.of(sent, "was", "were")
                            + " sent",
                    "redrive all letters, or purge them");
        }
        return states;
    }

    private void tellOfWait() {
        if (!toldOfWait) {
            toldOfWait = true;
            call.say(
                    "Waiting for a leader, for another redrive, or for letters that were set aside.");
        }
    }

    /** Takes the chosen letters, and those of other owners, which the group need not remember. */
    private void send(List<Offer<Message>> offers) {
        List<Taken> taken = new ArrayList<>();
        try {
            long room = wanted();
            for (Offer<Message> offer : offers) {
                Message letter = contentOf(offer);
                if (room == 0) {
                    offer.close();
                } else if (progress.meet(Letter.of(letter))
                        && (!owns(letter) || DeadLetters.hasReason(letter, order.reason()))) {
                    taken.add(new Taken(offer, offer.take(LEASE)));
                    room -= owns(letter) ? 1 : 0;
                } else {
                    passed.pass(offer);
                }
            }
            if (searched(taken)) {
                settle(taken);
            } else {
                taken.forEach(this::postpone);
            }
            passed.awaitSettled();
        } finally {
            taken.forEach(one -> one.offer().close());
        }
    }

    private boolean owns(Message letter) {
        return owner.owns(letter) && !purged.cover(Letter.of(letter));
    }

    private boolean searched(List<Taken> taken) {
        taken.forEach(one -> one.claim().join());
        long begunNanos = System.nanoTime();
        boolean complete =
                sender.search(
                        taken.stream()
                                .map(Taken::offer)
                                .filter(offer -> offer.attempt() > 1)
                                .map(Offer::content)
                                .filter(this::owns)
                                .toList());
        progress.searched(System.nanoTime() - begunNanos);
        return complete;
    }

    private void postpone(Taken one) {
        progress.postpone(Letter.of(one.offer().content()));
        passed.release(one.claim().join());
    }

    private Message contentOf(Offer<Message> offer) {
        try {
            return offer.content();
        } catch (HadronException e) {
            offer.close();
            throw interrupted(
                    HadronException.of(
                            e.fault()
                                    .withAdvice(
                                            "Redrive it on the command line, which takes letters of any size.")));
        }
    }

    /** Sends a batch, and settles each letter by its own result. */
    private void settle(List<Taken> taken) {
        List<Sending> sendings = new ArrayList<>();
        List<CompletableFuture<Void>> remembered = new ArrayList<>();
        for (Taken one : taken) {
            Message letter = one.offer().content();
            Claim claim = one.claim().join();
            if (!owns(letter) && !order.letters().isEmpty()) {
                keep(letter, claim, "it is not a letter of " + owner.fullName());
                continue;
            }
            try {
                CompletableFuture<?> receipt =
                        owns(letter) ? sender.send(letter, one.offer().attempt()) : null;
                if (receipt == null) {
                    remembered.add(finish(letter, claim));
                } else {
                    sendings.add(new Sending(letter, claim, receipt));
                }
            } catch (HadronException e) {
                keep(letter, claim, e);
            }
        }
        for (Sending sending : sendings) {
            try {
                sending.receipt().join();
                remembered.add(finish(sending.letter(), sending.claim()));
                if (sent++ < MOST_LISTED) {
                    sentLetters.add(Letter.of(sending.letter()).toString());
                }
            } catch (CompletionException e) {
                if (!(e.getCause() instanceof HadronException why)) {
                    throw e;
                }
                keep(sending.letter(), sending.claim(), why);
            }
        }
        remembered.forEach(CompletableFuture::join);
    }

    private CompletableFuture<Void> finish(Message letter, Claim claim) {
        progress.finished(Letter.of(letter));
        return claim.ack();
    }

    private void keep(Message letter, Claim claim, HadronException why) {
        if (why.code() == ErrorCode.FORBIDDEN) {
            forbidden = why;
            passed.keep(Letter.of(letter), claim);
            return;
        }
        String advice =
                why.code() == ErrorCode.RECORD_TOO_LARGE
                        ? "; raise the stream's maxRecordSize, or choose another stream with --to"
                        : "";
        if (why.code() == ErrorCode.READ_ONLY_MIRROR) {
            advice = "; choose a local stream with --to";
        }
        keep(letter, claim, why.fault().message() + advice);
    }

    private void keep(Message letter, Claim claim, String reason) {
        passed.keep(Letter.of(letter), claim);
        call.say("kept " + LetterSender.nameOf(letter) + ": " + reason);
        if (kept++ < MOST_LISTED) {
            keptLetters.add(new RedriveResult.Kept(Letter.of(letter).toString(), reason));
        }
    }

    private HadronException interrupted(HadronException cause) {
        return HadronException.of(
                cause.fault().during("redriving, after " + Plural.of(sent, "letter")), cause);
    }
}
