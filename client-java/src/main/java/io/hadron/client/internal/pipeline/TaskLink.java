package io.hadron.client.internal.pipeline;

import io.hadron.client.HadronException;
import io.hadron.client.internal.net.Failures;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.TaskName;
import io.hadron.proto.wire.TaskReportKind;
import io.hadron.proto.wire.TaskResumed;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Carries the reports of a begun task to its leader, whichever session reaches it. After a session
 * has ended, the task is resumed on the next one, and its extension and last report are sent again.
 * Runs on the event loop.
 */
final class TaskLink {
    /** A report that has ended this many sessions may be the cause, so its time limit ends it. */
    private static final int PATIENT_SENDS = 10;

    private final ReceivedTask task;
    private final BegunTasks begun;
    private final List<StageSession.Report> extensions = new ArrayList<>();

    /** The session on which the token is valid; null = a leader has called the task stale. */
    private @Nullable StageSession holder;

    private long token;
    private @Nullable StageSession resumingOn;
    private StageSession.@Nullable Report last;
    private boolean lastSent;
    private int sends;
    private boolean reclaimed;
    private boolean extended;
    private boolean mayBeStored;
    private @Nullable HadronException dropped;
    private boolean over;

    TaskLink(ReceivedTask task, StageSession session, long token) {
        this.task = task;
        this.begun = session.begun;
        this.holder = session;
        this.token = token;
    }

    void begin() {
        begun.add(this);
        advance();
    }

    /** Stops resuming the task, because the holder of its ticket does that. */
    void handOver() {
        begun.remove(this);
    }

    TaskName name() {
        return task.name()
                .setHasResult(isDefinite())
                .setCompletes(hasReturned())
                .setUnbegun(!task.isTaken() || endsWith(TaskReportKind.TASK_RETURN))
                .build();
    }

    private boolean isDefinite() {
        return hasReturned() || endsWith(TaskReportKind.TASK_REJECT);
    }

    private boolean hasReturned() {
        return endsWith(TaskReportKind.TASK_COMPLETE)
                || (last != null && last.header().getUnusable());
    }

    private boolean endsWith(TaskReportKind kind) {
        return last != null && last.header().getKind() == kind;
    }

    /**
     * A stale task is only worth resuming for a definite outcome, which a leader may still take.
     */
    boolean needsResume() {
        return holder == null ? isDefinite() && !reclaimed : holder.isEnded();
    }

    /** Answers at once while no leader is reached. The next leader then gets the extension. */
    void extend(StageSession.Report report) {
        StageSession session = holder;
        extended = true;
        if (session == null || over) {
            report.answer().accept(stale());
        } else if (session.isEnded()) {
            report.answer().accept(null);
        } else {
            extensions.add(report);
            session.report(
                    report.with(
                            token,
                            refusal -> {
                                if (extensions.remove(report)) {
                                    report.answer()
                                            .accept(session.cutOff(refusal) ? null : refusal);
                                }
                            }));
        }
    }

    void end(StageSession.Report report) {
        if (over || last != null) {
            report.answer().accept(stale());
            return;
        }
        last = report;
        begin();
    }

    /** Takes the next step that the open session allows. */
    void advance() {
        StageSession open = begun.session();
        if (over) {
            return;
        }
        if (needsResume()) {
            if (open != null && resumingOn != open) {
                resumingOn = open;
                TaskName name = name();
                open.resumptions.resume(name).thenAccept(answer -> resumed(open, name, answer));
            }
        } else if (last != null && holder == null) {
            finish(stale());
        } else if (last != null && holder != null && !lastSent) {
            send(holder, last);
        }
    }

    void resumed(StageSession session, TaskName name, TaskResumed answer) {
        if (over || session.isEnded()) {
            return;
        }
        resumingOn = null;
        // A silent leader may never answer the requests of the session before.
        extensions.forEach(report -> report.answer().accept(null));
        extensions.clear();
        mayBeStored |= lastSent;
        lastSent = false;
        reclaimed = name.getHasResult() && (holder == null || answer.getToken() == 0);
        holder = answer.getToken() != 0 ? session : null;
        token = answer.getToken();
        if (answer.getApplied() && last != null) {
            applied(last, answer);
        } else if (answer.getToken() != 0) {
            task.cancelling(answer.getCancelling());
            if (extended && last == null) {
                task.askForTime(task.timeLeft(), refusal -> {});
            }
        }
        advance();
    }

    private void applied(StageSession.Report report, TaskResumed answer) {
        mayBeStored = false;
        if (!endsWith(
                answer.getRejected() ? TaskReportKind.TASK_REJECT : TaskReportKind.TASK_COMPLETE)) {
            finish(stale());
        } else {
            finish(report.afterOutputs() ? StageSession.noticesDropped() : null);
        }
    }

    private void send(StageSession session, StageSession.Report report) {
        lastSent = true;
        sends++;
        session.report(
                report.with(
                        token,
                        refusal -> {
                            if (refusal == null) {
                                finish(null);
                            } else if (session == holder) {
                                refused(session, refusal);
                            }
                        }));
    }

    private void refused(StageSession session, HadronException refusal) {
        if (session.cutOff(refusal)) {
            if (sends >= PATIENT_SENDS && task.timeLeft().isZero()) {
                finish(refusal);
            }
        } else if (refusal.code() == ErrorCode.STALE_DELIVERY) {
            holder = null;
            lastSent = false;
        } else {
            finish(refusal);
        }
        advance();
    }

    void drop(HadronException why) {
        dropped = why;
        mayBeStored |= lastSent;
        finish(stale());
    }

    private HadronException stale() {
        String why = dropped == null ? StageSession.ATTEMPT_OVER : dropped.fault().message();
        return mayBeStored
                ? StageSession.unconfirmed(why)
                : Failures.of(
                        ErrorCode.STALE_DELIVERY, "the task is no longer with this worker: " + why);
    }

    private void finish(@Nullable HadronException refusal) {
        if (!over) {
            over = true;
            if (last != null) {
                last.answer().accept(refusal);
                last = null;
            }
            begun.remove(this);
        }
    }
}
