package io.hadron.core.pipeline.state;

import io.hadron.core.pipeline.state.InstanceContext.LoopRounds;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The state that only an instance of a workflow has. */
public final class WorkflowState {
    public static final long NEVER = Long.MAX_VALUE;

    /** See {@code InputEvent.keyCheck}. */
    public final long keyCheck;

    /** Null before the first event, and while the instance is packed. */
    @Nullable EventMailbox mailbox;

    /** Null unless the instance has something of feature level 19. */
    @Nullable InstanceContext context;

    /** The instance was cancelled with compensation. */
    boolean cancelling;

    // InstancePacking derives the remaining fields after each change.

    /** The next wall time at which a wait ends. */
    long wakeMs = NEVER;

    /** The set of the waits that lack an event. */
    char wants;

    int heapBytes;

    /** The part of the heap that is for lists. */
    int listBytes;

    /** The sums of the open instances include this one. */
    boolean counted;

    /** The sum of the packed instances includes this one. */
    boolean packedCounted;

    /** See {@link PackedInstance}. */
    Object @Nullable [] packed;

    WorkflowState(long keyCheck) {
        this.keyCheck = keyCheck;
    }

    public boolean isCancelling() {
        return cancelling;
    }

    public long wakeMs() {
        return wakeMs;
    }

    public char wants() {
        return wants;
    }

    public int listBytes() {
        return listBytes;
    }

    InstanceContext openContext() {
        if (context == null) {
            context = new InstanceContext();
        }
        return context;
    }

    List<LoopRounds> loops() {
        return context == null ? List.of() : context.loops;
    }

    EventMailbox openMailbox() {
        if (mailbox == null) {
            mailbox = new EventMailbox();
        }
        return mailbox;
    }

    List<EventMailbox.Mail> mail() {
        return mailbox == null ? List.of() : mailbox.mail;
    }
}
