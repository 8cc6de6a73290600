package io.hadron.operations.pipeline;

import io.hadron.client.HadronException;
import io.hadron.client.StageOutcome;
import io.hadron.client.admin.InstanceDetails;
import io.hadron.client.admin.InstanceFilter;
import io.hadron.client.admin.InstanceInfo;
import io.hadron.client.admin.PipelineAdmin;
import io.hadron.client.admin.Retried;
import io.hadron.core.model.Names;
import io.hadron.core.text.Plural;
import io.hadron.operations.Call;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.Report;
import io.hadron.proto.FailureCause;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Retries, resolves, cancels and reruns the instances of the named pipeline. */
public record InstanceOrders(Call call, String name) {
    private static final String UNFIT_RETRY =
            "Apply a revision that fits, retry without --latest, or cancel with --abandon and then rerun with --latest.";
    private static final String UNFIT_RERUN = "Rerun from an earlier stage, or without --latest.";

    /**
     * Gives parked stages all their attempts again.
     *
     * @param latest whether the instances move to the newest revision
     */
    public Report<RetryResult> retry(InstanceChoice choice, boolean latest) {
        return switch (choice) {
            case InstanceChoice.Named(List<String> ids) ->
                    each(this::retried, ids, id -> retryOne(id, latest));
            case InstanceChoice.Parked(String stage) when latest ->
                    revised(admin().retryParkedLatest(name, stage));
            case InstanceChoice.Parked(String stage) ->
                    retried(
                            parked(
                                    "are undecided and need their id, or can only be cancelled",
                                    admin().retryParked(name, stage)));
            case InstanceChoice.ParkedFor chosen when latest -> revised(retryLatest(chosen));
            case InstanceChoice.ParkedFor chosen ->
                    retried(change(chosen, id -> admin().retry(name, id)));
        };
    }

    private void retryOne(String id, boolean latest) {
        if (!(latest
                ? advised(() -> admin().retryLatest(name, id), UNFIT_RETRY)
                : admin().retry(name, id))) {
            throw OperationFailure.failed(
                    name + " " + id + " is not parked", insteadOfRetry(id, latest));
        }
    }

    private String insteadOfRetry(String id, boolean latest) {
        InstanceInfo info = admin().instance(name, id);
        if (info.ended() != null) {
            return "It has ended as "
                    + info.state()
                    + ", so only a rerun repeats its stages. See "
                    + show(id);
        }
        return latest
                ? "To move it to the newest revision, cancel it with --abandon, then rerun it with --latest from its open stage. See "
                        + show(id)
                : show(id);
    }

    private Retried retryLatest(InstanceChoice.ParkedFor chosen) {
        AtomicLong unfit = new AtomicLong();
        AtomicReference<@Nullable String> reason = new AtomicReference<>();
        long changed =
                change(
                        chosen,
                        id -> {
                            try {
                                return admin().retryLatest(name, id);
                            } catch (HadronException.Conflict e) {
                                unfit.incrementAndGet();
                                reason.compareAndSet(null, e.fault().message());
                                return false;
                            }
                        });
        return new Retried(changed, unfit.get(), Objects.requireNonNullElse(reason.get(), ""));
    }

    private Report<RetryResult> revised(Retried retried) {
        long unfit = retried.unfit();
        Report<RetryResult> report =
                Report.of(new RetryResult(name, retried.changed(), unfit, retried.unfitReason()));
        if (unfit == 0) {
            return report;
        }
        return report.withFailure(
                new OperationFailure(
                        FailureKind.CONFLICT,
                        Plural.of(unfit, "instance stays", "instances stay")
                                + " parked: "
                                + retried.unfitReason(),
                        UNFIT_RETRY));
    }

    /**
     * Ends open instances.
     *
     * @param compensate whether their onFailure stages run first; false = they are abandoned
     */
    public Report<CancelResult> cancel(InstanceChoice choice, boolean compensate) {
        return switch (choice) {
            case InstanceChoice.Named(List<String> ids) ->
                    each(
                            this::cancelled,
                            ids,
                            id -> {
                                cancelOne(id, compensate);
                                if (compensate) {
                                    tellCompensation(id);
                                }
                            });
            case InstanceChoice.Parked(String stage) ->
                    explained(
                            cancelled(
                                    parked(
                                            "are compensating already, which only --abandon ends",
                                            compensate
                                                    ? admin().cancelParked(name, stage)
                                                    : admin().abandonParked(name, stage))),
                            compensate);
            case InstanceChoice.ParkedFor chosen ->
                    explained(cancelFor(chosen, compensate), compensate);
        };
    }

    /** Ends the open instances of a key. Fails if there is none. */
    public Report<CancelResult> cancelKey(String key, boolean compensate) {
        List<String> ids = admin().cancelKey(name, key, compensate);
        if (ids.isEmpty()) {
            throw new OperationFailure(
                    FailureKind.NOT_FOUND,
                    name + " has no open instance of the key " + Names.quoted(key),
                    "It may have ended, or its event is not read yet. See hadron pipeline instances "
                            + name
                            + " --key KEY");
        }
        if (compensate && ids.size() == 1) {
            tellCompensation(ids.getFirst());
        }
        var result =
                new CancelResult(
                        name, ids.size(), ids.stream().limit(InstanceFilter.ALL.limit()).toList());
        return explained(Report.of(result), compensate && ids.size() > 1);
    }

    private Report<CancelResult> cancelFor(InstanceChoice.ParkedFor chosen, boolean compensate) {
        Predicate<String> order =
                id -> {
                    cancelOne(id, compensate);
                    return true;
                };
        return cancelled(change(chosen, order));
    }

    private void cancelOne(String id, boolean compensate) {
        if (compensate) {
            admin().cancel(name, id);
        } else {
            admin().abandon(name, id);
        }
    }

    private Report<CancelResult> explained(Report<CancelResult> report, boolean compensate) {
        return report.withNoteIf(
                compensate && report.json().cancelled() > 0,
                "Instances with a compensation stay open until their running attempts and onFailure stages have ended. See hadron pipeline instances "
                        + name
                        + " --open");
    }

    /** Tells what has followed from the order. A failure to look must not hide its success. */
    private void tellCompensation(String id) {
        String instance = name + " " + id + " ";
        try {
            InstanceDetails details = admin().details(name, id);
            if (details.info().cancelling()) {
                call.say(instance + Compensation.progress(details) + " See " + show(id));
            }
        } catch (HadronException.NotFound e) {
            call.say(instance + "has ended, and its timeline is not kept.");
        } catch (HadronException e) {
            call.say(instance + "has the order, but its state cannot be read: " + e.getMessage());
        }
    }

    /**
     * Ends a parked stage with an outcome of {@link Resolutions}.
     *
     * @param index of the item; null = the stage has no items
     */
    public ResolveResult resolve(
            String id, String stage, @Nullable Integer index, StageOutcome outcome) {
        if (index != null && index < 0) {
            throw OperationFailure.usage("--index is negative", "the first item has --index 0");
        }
        boolean changed =
                index == null
                        ? admin().resolve(name, id, stage, outcome)
                        : admin().resolve(name, id, stage, index, outcome);
        boolean done = outcome instanceof StageOutcome.Done;
        if (!changed) {
            call.say(
                    "The stage was resolved already, and that first result stands. See "
                            + show(id));
        } else if (!done && mayBeParked(id, stage)) {
            call.say(
                    "A rejected stage stays parked unless an onFailure stage takes over. Then retry it, or cancel the instance. See "
                            + show(id));
        }
        return new ResolveResult(name, id, stage, index, done ? "done" : "rejected", !changed);
    }

    /** A failure to look must not hide the success of an order. */
    private boolean mayBeParked(String id, String stage) {
        try {
            return Stages.parked(admin().instance(name, id)).contains(stage);
        } catch (HadronException e) {
            return !(e instanceof HadronException.NotFound);
        }
    }

    /** Runs an ended instance again from a stage; empty = all stages. */
    public RerunResult rerun(String id, String from, boolean latest) {
        InstanceInfo before = from.isEmpty() ? null : admin().instance(name, id);
        String run =
                latest
                        ? advised(() -> admin().rerunLatest(name, id, from), UNFIT_RERUN)
                        : admin().rerun(name, id, from);
        if (before != null && (before.cancelling() || before.state().equals("COMPENSATED"))) {
            call.say(
                    "warning: the stages before "
                            + from
                            + " do not run again, even if the compensation has undone their work");
        }
        return new RerunResult(name, run);
    }

    /** A revision that does not fit shares its error code with other refusals. */
    private static <T> T advised(Supplier<T> order, String advice) {
        try {
            return order.get();
        } catch (HadronException.Conflict e) {
            throw e.why() == FailureCause.UNFIT_REVISION
                    ? HadronException.of(e.fault().withAdvice(advice))
                    : e;
        }
    }

    private long change(InstanceChoice.ParkedFor chosen, Predicate<String> order) {
        return new InstanceSearch(call, name).change(chosen, order);
    }

    private long parked(String otherwise, long changed) {
        if (changed == 0 && admin().describe(name).instances().parked() > 0) {
            call.say(
                    "The parked instances are at other stages, or "
                            + otherwise
                            + ": hadron pipeline instances "
                            + name
                            + " --parked");
        }
        return changed;
    }

    /** An instance that cannot be changed does not stop the others. Throws if none is changed. */
    private <T> Report<T> each(
            LongFunction<Report<T>> answer, List<String> ids, Consumer<String> change) {
        long changed = 0;
        RuntimeException failure = null;
        for (String id : ids) {
            try {
                change.accept(id);
                changed++;
            } catch (HadronException.NotFound
                    | HadronException.Conflict
                    | HadronException.Invalid
                    | OperationFailure e) {
                if (failure != null) {
                    call.say("error: " + failure.getMessage());
                }
                failure = e;
            }
        }
        if (failure != null && changed == 0) {
            throw failure;
        }
        Report<T> report = answer.apply(changed);
        return failure == null ? report : report.withFailure(failure);
    }

    private String show(String id) {
        return "hadron pipeline show " + name + " " + id;
    }

    private Report<RetryResult> retried(long count) {
        return Report.of(new RetryResult(name, count, null, null));
    }

    private Report<CancelResult> cancelled(long count) {
        return Report.of(new CancelResult(name, count, null));
    }

    private PipelineAdmin admin() {
        return call.admin().pipelines();
    }
}
