package io.hadron.control.log;

import io.hadron.control.session.Payload;
import io.hadron.control.shard.StoredBatch;
import io.hadron.core.machine.Invariant;
import io.hadron.core.replication.ReplicationEffect;
import io.hadron.core.replication.ReplicationInput;
import io.hadron.core.replication.TermIndex;
import io.hadron.core.replication.TermKind;
import io.hadron.proto.batch.Lineage;
import io.hadron.proto.batch.RecordBatchLayout;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Carries out the effects of a log's replication machine: writes to disk, sends to other replicas,
 * reports to the cluster controller, and notifies the log's owner. Shard thread only.
 */
record LogEffects(
        ReplicaLog log,
        LogServices services,
        LogDisk disk,
        LogSender sender,
        Incoming incoming,
        LogListener owner,
        CommitNews news) {

    void perform(ReplicationEffect effect) {
        switch (effect) {
            case ReplicationEffect.PersistFence fence ->
                    disk.fence(
                            fence.term(),
                            () -> log.durable(new ReplicationInput.FencePersisted(fence.term())));
            case ReplicationEffect.Send send -> sender.send(send.to(), send.message());
            case ReplicationEffect.ReadEntries read -> sender.ask(read);
            case ReplicationEffect.SendEntries send -> {
                log.cleaning().sending(send.to(), send.header());
                sender.sendEntries(send);
            }
            case ReplicationEffect.ReadState read -> sender.readState(read);
            case ReplicationEffect.SendState send -> sender.sendState(send);
            case ReplicationEffect.AppendTermStart start ->
                    disk.append(
                            start,
                            services.host().clock().millis(),
                            log.keepsOrigins() ? services.host().random().getAsLong() : 0,
                            () -> log.persisted(start.offset() + 1));
            case ReplicationEffect.MarkTerm mark -> mark(mark);
            case ReplicationEffect.Append append ->
                    throw new IllegalStateException(
                            "an append must go through ReplicaLog.append: " + append);
            case ReplicationEffect.AppendEntries append -> append(append);
            case ReplicationEffect.Truncate cut -> {
                disk.truncate(
                        cut.newEnd(),
                        cut.index(),
                        () -> log.durable(new ReplicationInput.Truncated(cut.newEnd())));
                owner.cut(cut.newEnd());
            }
            case ReplicationEffect.InstallState install -> install(install);
            case ReplicationEffect.TrimTo trim -> owner.leaderTrimmed(trim.lowMark());
            case ReplicationEffect.EstablishTerm _,
                    ReplicationEffect.RequestNewTerm _,
                    ReplicationEffect.LearnerCaughtUp _,
                    ReplicationEffect.ReplicaDamaged _ ->
                    services.reports().tell(log.group(), effect);
            case ReplicationEffect.StartServing start -> {
                owner.startServing(start.term());
                // Entries of earlier terms count too: a producer may resend them, and no new write
                // would report them as durable.
                owner.durable(log.durableEnd());
            }
            case ReplicationEffect.CommitAdvanced commit -> news.committed(commit.endOffset());
            case ReplicationEffect.AllAdvanced all -> news.durableOnAll(all.endOffset());
            case ReplicationEffect.StopServing stop -> log.stopped(stop.reason(), null);
        }
    }

    /** Writes a batch of this leader, with offset and term in its header. */
    void appendOwn(
            ReplicationEffect.Append append, Payload payload, boolean control, Runnable durable) {
        long base = append.baseOffset();
        long last = base + append.count() - 1;
        ByteBuffer bytes = payload.bytes();
        LogDisk.stamp(bytes, base, append.term());
        long maxTimestamp = bytes.getLong(RecordBatchLayout.MAX_TIMESTAMP);
        disk.append(
                new StoredBatch(base, last, control, maxTimestamp, payload),
                () -> {
                    durable.run();
                    log.persisted(last + 1);
                });
        news.appended(last + 1);
    }

    private void mark(ReplicationEffect.MarkTerm mark) {
        TermIndex.Start start = mark.index().starts().getLast();
        disk.origins().cut(start.offset());
        if (start.kind() == TermKind.OWN_MARK && log.isLeader()) {
            disk.origins().marked(start.offset(), services.host().random().getAsLong());
        }
        disk.terms(
                mark.index(), () -> log.durable(new ReplicationInput.MarkPersisted(mark.term())));
    }

    private void takeLineage(ReplicationEffect.AppendEntries append) {
        Lineage lineage = incoming.lineage();
        if (lineage != null) {
            disk.origins().extend(lineage, append.base(), append.end());
            return;
        }
        TermIndex terms = log.terms();
        Invariant.check(
                terms.kindAt(append.base()) != TermKind.OWN_MARK
                        || terms.termAt(append.base() - 1) == append.entryTerm(),
                "term %d begins at %d without an origin",
                append.entryTerm(),
                append.base());
        disk.origins().cut(append.base());
    }

    private void append(ReplicationEffect.AppendEntries append) {
        List<StoredBatch> wanted = incoming.wanted(append);
        takeLineage(append);
        wanted.forEach(owner::replicated); // notified first, because the owner may refuse a batch
        incoming.taken(wanted.size());
        if (append.changed() != null) {
            disk.terms(append.changed());
        }
        log.cleaning().arrived(append.end());
        long bytes = StoredBatch.bytes(wanted);
        services.arrivals().add(bytes);
        disk.append(
                wanted,
                () -> {
                    services.arrivals().written(bytes);
                    log.persisted(append.end());
                });
    }

    private void install(ReplicationEffect.InstallState install) {
        StateEntries state = incoming.offered();
        disk.install(
                install,
                state,
                log.fence(),
                () ->
                        log.durable(
                                new ReplicationInput.StateInstalled(
                                        install.term(), install.base())));
        owner.replaced(state);
    }
}
