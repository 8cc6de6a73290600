package io.hadron.simulation.workflow.model;

import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.StageSpec;
import io.hadron.core.pipeline.view.InstanceView.StageState;
import io.hadron.history.Rule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The waits of an instance, and its awaited events. */
public final class ModelWaits {
    private static final int MOST_DELAYED = 16;

    /**
     * An event that no wait has taken.
     *
     * @param dueMs 0 if the delay was over when the event was read
     * @param waits the stages for which it counts
     */
    record Kept(Mail mail, long dueMs, List<String> waits) {}

    private final ModelInstance instance;
    private final List<Kept> mailbox = new ArrayList<>();
    private final Set<Mail> received = new HashSet<>();

    /** Events below this offset may have passed while the instance could not wait for them. */
    private long owedFrom;

    ModelWaits(ModelInstance instance) {
        this.instance = instance;
    }

    /** Returns the waits in this state. */
    public List<StageSpec> in(StageState state) {
        return instance.spec().stages().stream()
                .filter(stage ->
                        stage.await() != null
                                && instance.begun.containsKey(stage.name())
                                && instance.progress(stage.name()).state() == state)
                .toList();
    }

    /** Returns the events of the input that the wait must get, and that the log has not brought. */
    public List<Mail> owed(StageSpec stage) {
        return instance.witness.events().stream()
                .filter(mail ->
                        mail.offset() >= owedFrom
                                && concerns(mail)
                                && mail.matches(stage)
                                && !received.contains(mail))
                .toList();
    }

    /** Tells whether an event for the wait is there, or on its way. */
    public boolean isServed(StageSpec stage) {
        return oldest(stage, Long.MAX_VALUE) != null || !owed(stage).isEmpty();
    }

    private boolean concerns(Mail mail) {
        return mail.offset() > instance.offset()
                && !instance.key().isEmpty()
                && instance.key().equals(mail.event().key());
    }

    /** Keeps an event, unless the instance has no use for it. */
    boolean receive(Mail mail, long dueMs) {
        if (!concerns(mail)
                || received.stream().anyMatch(last -> last.offset() >= mail.offset())
                || (dueMs > 0
                        && mailbox.stream().filter(kept -> kept.dueMs > 0).count()
                                >= MOST_DELAYED)) {
            return false;
        }
        Verdicts verdicts = new Verdicts(instance);
        Predicate<String> open =
                name ->
                        verdicts.state(name) != StageState.DONE
                                && verdicts.state(name) != StageState.SKIPPED;
        List<String> waits =
                instance.spec().stages().stream()
                        .filter(mail::matches)
                        .map(StageSpec::name)
                        .toList();
        if (waits.stream().filter(open).allMatch(name -> hasEnough(name, open))) {
            return false;
        }
        if (in(StageState.PARKED).stream().anyMatch(mail::matches)) {
            instance.witness.reached(Turn.EVENT_FOR_PARKED_WAIT);
        }
        received.add(mail);
        mailbox.add(new Kept(mail, dueMs, new ArrayList<>(waits)));
        return true;
    }

    /** Tells whether an event is left for the wait, even if all its rivals take one first. */
    private boolean hasEnough(String name, Predicate<String> open) {
        List<Kept> own =
                mailbox.stream()
                        .filter(kept -> kept.dueMs == 0 && kept.waits.contains(name))
                        .toList();
        return !own.isEmpty()
                && own.size()
                        >= own.stream()
                                .flatMap(kept -> kept.waits.stream())
                                .filter(open)
                                .distinct()
                                .count();
    }

    void begin(StageSpec stage, long wallMs, boolean letters) {
        ModelStage wait = new ModelStage(1, StageState.WAITING);
        Duration limit = Objects.requireNonNull(stage.await()).timeout();
        wait.limitMs = limit == null ? Long.MAX_VALUE : wallMs + limit.toMillis();
        instance.begun.put(stage.name(), wait);
        if (stage.awaitsEvent() && instance.key().isEmpty()) {
            instance.giveUp(stage.name(), 0, letters);
        } else if (take(stage, wallMs)) {
            instance.witness.reached(Turn.EARLY_EVENT);
        }
    }

    /** Gives the due events to the waits, and tells whether one has ended. */
    boolean deliver(long wallMs) {
        boolean ended = false;
        for (StageSpec stage : in(StageState.WAITING)) {
            ended |= take(stage, wallMs);
        }
        return ended;
    }

    /** Ends the waits whose event is due, or whose limit is over. */
    void timeOut(long wallMs, boolean letters) {
        List<StageSpec> waits = in(StageState.WAITING);
        instance.whileOpen(
                waits,
                stage -> {
                    if (!take(stage, wallMs) && instance.progress(stage.name()).limitMs <= wallMs) {
                        expire(stage, letters);
                    }
                });
        instance.require(
                in(StageState.WAITING).size() < waits.size(),
                Rule.G4_EVENTS_ARRIVE,
                "no wait ends by " + wallMs);
    }

    private void expire(StageSpec stage, boolean letters) {
        ModelStage wait = instance.progress(stage.name());
        instance.witness.reached(stage.awaitsEvent() ? Turn.WAIT_EXPIRED : Turn.SLEPT);
        for (Mail mail : owed(stage)) {
            instance.require(
                    mail.event().dueMs() > wait.limitMs
                            || !instance.witness.cameBefore(mail, wait.limitMs),
                    Rule.G4_EVENTS_ARRIVE,
                    stage.name() + " expires in spite of " + mail);
        }
        if (stage.awaitsEvent()) {
            instance.giveUp(stage.name(), 0, letters);
        } else {
            wait.change(StageState.WAITING, StageState.DONE);
        }
    }

    private @Nullable Kept oldest(StageSpec stage, long wallMs) {
        return mailbox.stream()
                .filter(kept -> kept.waits.contains(stage.name()) && kept.dueMs <= wallMs)
                .min(Comparator.comparingLong(kept -> kept.mail.offset()))
                .orElse(null);
    }

    private boolean take(StageSpec stage, long wallMs) {
        Kept kept = oldest(stage, wallMs);
        if (kept == null) {
            return false;
        }
        Mail mail = kept.mail;
        for (Mail older : owed(stage)) {
            instance.require(
                    older.offset() > mail.offset() || older.event().dueMs() > wallMs,
                    Rule.G4_EVENTS_ARRIVE,
                    stage.name() + " has missed " + older);
        }
        if (kept.dueMs > 0) {
            instance.witness.reached(Turn.DELAYED_EVENT);
        }
        mailbox.remove(kept);
        ModelStage wait = instance.progress(stage.name());
        wait.event = kept;
        wait.change(StageState.WAITING, StageState.DONE);
        wait.items.getFirst().outputs =
                Map.of(StageSpec.Await.EVENT.name(), List.of(mail.event().value()));
        return true;
    }

    void useAgain(Kept kept) {
        instance.witness.reached(Turn.EVENT_USED_AGAIN);
        mailbox.add(kept);
    }

    /** An event no longer counts for an open wait that has lost one of its types. */
    void revise(PipelineSpec newer) {
        Verdicts verdicts = new Verdicts(instance);
        Stream<Kept> taken =
                instance.begun.values().stream().flatMap(stage -> Stream.ofNullable(stage.event));
        for (Kept kept : Stream.concat(mailbox.stream(), taken).toList()) {
            kept.waits.removeIf(name ->
                    verdicts.state(name) != StageState.DONE
                            && !types(newer, name).containsAll(types(instance.spec(), name)));
        }
    }

    static List<String> types(PipelineSpec spec, String name) {
        int index = spec.stageIndex(name);
        StageSpec.Await await = index < 0 ? null : spec.stages().get(index).await();
        return await == null ? List.of() : await.types();
    }

    /** The instance has waits again, or other ones. */
    void reopened() {
        owedFrom = instance.witness.inputEnd();
    }
}
