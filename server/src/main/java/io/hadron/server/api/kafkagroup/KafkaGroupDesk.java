package io.hadron.server.api.kafkagroup;

import io.hadron.control.session.Failures;
import io.hadron.core.model.SchemaObject;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.KafkaCopied;
import io.hadron.proto.wire.KafkaCopies;
import io.hadron.proto.wire.KafkaGroupState;
import io.hadron.proto.wire.ProgressEntry;
import io.hadron.proto.wire.ProgressPage;
import io.hadron.server.api.calls.RequestFailure;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The groups that this node's Kafka listener coordinates. All methods block, and check no rights.
 */
public interface KafkaGroupDesk {

    List<String> ids() throws RequestFailure, InterruptedException;

    /** Returns members and offsets, without the lag; null if there is no such group. */
    @Nullable KafkaGroupState describe(String id) throws RequestFailure, InterruptedException;

    /** Stores the offsets of a group without members. */
    void commit(KafkaGroupState group) throws RequestFailure, InterruptedException;

    /** Deletes a group without members. */
    void delete(String id) throws RequestFailure, InterruptedException;

    /**
     * The offsets that a page may have.
     *
     * @param room takes the bytes of an entry; false ends the page before that entry
     */
    record Selection(
            Predicate<String> groups,
            Predicate<SchemaObject.StreamInfo> streams,
            IntPredicate room) {}

    /** Reads a page of committed offsets from one partition of the groups' stream. */
    ProgressPage offsets(int partition, ProgressEntry after, Selection selection)
            throws RequestFailure, InterruptedException;

    /** Stores the offsets of a link or a backup. Returns one result for each copy. */
    List<KafkaCopied> install(KafkaCopies copies) throws InterruptedException;

    /** Whether the heap has little room for further groups and offsets. */
    boolean isFull();

    static RequestFailure unknown(String id) {
        return new RequestFailure(
                Failures.builder(ErrorCode.UNKNOWN_GROUP, "there is no group kafka:" + id)
                        .setAdvice("List the groups: hadron group list")
                        .build());
    }
}
