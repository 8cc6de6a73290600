package io.hadron.server.api;

import io.hadron.control.session.Failures;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.KafkaGroupState;
import java.util.List;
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

    /** Whether the heap has little room for further groups and offsets. */
    boolean isFull();

    static RequestFailure unknown(String id) {
        return new RequestFailure(
                Failures.builder(ErrorCode.UNKNOWN_GROUP, "there is no group kafka:" + id)
                        .setAdvice("List the groups: hadron group list")
                        .build());
    }
}
