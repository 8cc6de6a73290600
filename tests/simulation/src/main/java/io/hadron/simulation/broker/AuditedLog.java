package io.hadron.simulation.broker;

import io.hadron.control.log.LogListener;
import io.hadron.control.log.ReplicaLog;
import io.hadron.control.log.StoredState;
import io.hadron.control.shard.StoredBatch;
import io.hadron.core.model.NodeId;
import io.hadron.core.replication.StopReason;
import io.hadron.core.replication.TermKind;
import io.hadron.history.History;
import io.hadron.history.Observation;
import io.hadron.simulation.world.CrashPoint;
import io.hadron.simulation.world.Life;
import io.hadron.simulation.world.Situation;
import io.hadron.simulation.world.Trace;

/** Passes the notifications of a log to the audit first, then to the log's owner. */
record AuditedLog(
        ReplicaLog log,
        LogListener owner,
        NodeId node,
        Audit audit,
        Life life,
        PipelinePaths paths,
        History history)
        implements LogListener {

    private void trace(String news) {
        Trace.print(life.now(), node, () -> "group " + log.group() + " " + news);
    }

    private void reachedByMirror(Situation situation) {
        if (log.terms().starts().stream().anyMatch(start -> start.kind() == TermKind.MIRROR_MARK)) {
            history.add(new Observation.Reached(situation.name()));
        }
    }

    @Override
    public void startServing(long term) {
        trace("serves term " + term + " from " + log.lowMark() + " to " + log.endOffset());
        audit.serving(log, node, term);
        paths.serving(log);
        life.pass(CrashPoint.SERVING);
        owner.startServing(term);
    }

    @Override
    public void durable(long end) {
        owner.durable(end);
    }

    @Override
    public void committed(long end) {
        trace("committed " + end);
        audit.committed(log, node, end);
        owner.committed(end);
    }

    @Override
    public void durableOnAll(long end) {
        owner.durableOnAll(end);
    }

    @Override
    public void replicated(StoredBatch batch) {
        paths.replicated(batch);
        owner.replicated(batch);
    }

    @Override
    public void cut(long newEnd) {
        trace("cut to " + newEnd);
        reachedByMirror(Situation.MIRROR_CUT);
        owner.cut(newEnd);
    }

    @Override
    public void leaderTrimmed(long lowMark) {
        owner.leaderTrimmed(lowMark);
    }

    @Override
    public void replaced(StoredState state) {
        trace("replaced, begins at " + log.lowMark());
        paths.replaced();
        reachedByMirror(Situation.MIRROR_REPLACED);
        owner.replaced(state);
    }

    @Override
    public void termMayEnd() {
        owner.termMayEnd();
    }

    @Override
    public void stopServing(long term, StopReason reason) {
        trace("stops in term " + term + ": " + reason);
        audit.stopped(log, node, reason);
        owner.stopServing(term, reason);
    }
}
