package io.hadron.operations.job;

import io.hadron.client.HadronClient;
import io.hadron.client.Message;
import io.hadron.client.Reader;
import io.hadron.client.StartAt;
import io.hadron.client.admin.GroupInfo;
import io.hadron.core.model.Owned;
import io.hadron.operations.Deadline;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.work.CatchUp;
import io.hadron.operations.work.Document;
import io.hadron.operations.work.JobEnd;
import io.hadron.operations.work.JobListed;
import io.hadron.operations.work.Report;
import io.hadron.operations.work.StoredResult;
import io.hadron.operations.worker.Reports;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the streams that a job owns. Their names hold the job's id, so a later job of that name is
 * never read. Thread-safe.
 */
public record JobStreams(HadronClient client, Document job, Duration timeout) {
    /**
     * The contents of {@code seen}; null = not yet.
     *
     * @param expired the job's {@code keep} has passed, and its results are deleted
     */
    public record Marks(@Nullable JobListed listed, @Nullable JobEnd end, boolean expired) {}

    public Marks marks() {
        JobListed listed = null;
        JobEnd end = null;
        try (Reader reader = committed(Owned.SEEN)) {
            for (Message mark = next(reader); mark != null; mark = next(reader)) {
                if (JobEnd.EXPIRY_ID.equals(mark.id())) {
                    return new Marks(listed, end, true);
                }
                if (end == null && JobEnd.ID.equals(mark.id())) {
                    end = JobEnd.decode(mark.value());
                } else if (end == null && JobListed.ID.equals(mark.id())) {
                    listed = JobListed.decode(mark.value());
                }
            }
        }
        return new Marks(listed, end, false);
    }

    /** Counts the results without reading them, including those that are just being committed. */
    public long countResults() {
        return client.admin()
                .offsets(job.owned(Owned.RESULTS), StartAt.first())
                .getFirst()
                .records();
    }

    /** Reads all results, and counts the committed ones. */
    public long countCommittedResults() {
        long count = 0;
        try (Reader reader = committed(Owned.RESULTS)) {
            while (next(reader) != null) {
                count++;
            }
        }
        return count;
    }

    /** The state of the group that hands out the tasks. Fails unless its leader answers. */
    public GroupInfo.Partition tasks() {
        GroupInfo group = client.admin().group(job.group());
        if (!group.isComplete()) {
            throw late();
        }
        return group.partitions().getFirst();
    }

    /** The last report of each live worker in the job's namespace. */
    public List<Report> liveWorkers() {
        return Reports.read(client, job.namespace(), Reports.SILENCE, timeout).live();
    }

    /**
     * The cluster's time, so that no wrong clock of a client shortens {@code keep}. Before a
     * namespace's first worker it is the local time.
     */
    public long nowMs() {
        return Reports.clock(client.admin(), job.namespace()).orElseGet(System::currentTimeMillis);
    }

    /** Reads a result with the memory of a few chunks. */
    public InputStream open(StoredResult result) {
        return result.chunks().isEmpty()
                ? new ByteArrayInputStream(result.inline())
                : new ChunkStream(this, result.chunks());
    }

    /** Fails unless the caller may read results. An HTTP answer must know that before it begins. */
    public void requireReadable() {
        try (Reader reader =
                client.reader(job.owned(Owned.RESULTS))
                        .from(StartAt.latest())
                        .skipUndecided((_, _) -> {})
                        .open()) {
            var _ = next(reader);
        }
    }

    Reader from(Owned part, long offset) {
        return CatchUp.open(client, job.owned(part), offset);
    }

    /** The open transaction of a frozen worker must not hold up a status. */
    private Reader committed(Owned part) {
        return client.reader(job.owned(part))
                .bufferBytes(1 << 20)
                .skipUndecided((_, _) -> {})
                .open();
    }

    /** Returns null at the end of the stream, and fails after the timeout. */
    public @Nullable Message next(Reader reader) {
        Deadline deadline = Deadline.after(timeout);
        Message message = CatchUp.next(reader, timeout);
        if (message == null && deadline.isOver() && !reader.caughtUp()) {
            throw late();
        }
        return message;
    }

    /** Reads forward to a record that must exist, and returns its value. */
    byte[] valueAt(Reader reader, long offset) {
        Message message = next(reader);
        while (message != null && message.offset() < offset) {
            message = next(reader);
        }
        byte[] value = message == null || message.offset() != offset ? null : message.value();
        if (value == null) {
            throw OperationFailure.failed(
                    "a part of a result of job " + job.name() + " was removed from its stream",
                    "submit the job again under another name");
        }
        return value;
    }

    private OperationFailure late() {
        return new OperationFailure(
                FailureKind.UNAVAILABLE,
                "the streams of job " + job.name() + " have not answered in time",
                "see hadron cluster status and hadron tx list, and try again");
    }
}
