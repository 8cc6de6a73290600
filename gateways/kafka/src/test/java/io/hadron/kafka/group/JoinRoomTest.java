package io.hadron.kafka.group;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.errors.CoordinatorNotAvailableException;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class JoinRoomTest {
    private final AtomicLong nanos = new AtomicLong();
    private final JoinRoom room = new JoinRoom(1_500, nanos::get);
    private final JoinGroupRequestData join =
            new JoinGroupRequestData().setGroupId("g").setSessionTimeoutMs(1);

    @Test
    void roomReturnsWithARefusalAnAssignmentOrTheEndOfTheSession() {
        room.answered(join, takeAll(), Errors.UNKNOWN_MEMBER_ID);
        room.answered(join, takeAll(), Errors.NONE);
        assertFull();
        room.release("g");
        room.answered(join, takeAll(), Errors.MEMBER_ID_REQUIRED);
        assertFull();
        nanos.addAndGet(2_000_000);
        takeAll();
    }

    private long takeAll() {
        long bytes = room.take(join, "");
        assertFull();
        return bytes;
    }

    private void assertFull() {
        assertThatThrownBy(() -> room.take(join, ""))
                .isInstanceOf(CoordinatorNotAvailableException.class);
    }
}
