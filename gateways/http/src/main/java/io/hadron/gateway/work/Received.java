package io.hadron.gateway.work;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.hadron.client.internal.pipeline.TaskClaim;
import io.hadron.client.internal.pull.Claim;
import io.hadron.operations.data.RecordRow;
import io.hadron.operations.pipeline.TaskLine;
import io.hadron.operations.topic.TopicRow;
import org.jspecify.annotations.Nullable;

/**
 * An item in the answer of a receive. Its size is charged before its attempt begins, so its ticket
 * is empty at first.
 */
interface Received<R extends Received<R>> {
    R taken(String ticket, Claim claim);

    /** Returns the idempotency key, if this is a task. */
    default @Nullable String taskKey() {
        return null;
    }

    /**
     * A message of a group.
     *
     * @param ticket settles the message, on any node
     */
    record Message(@JsonUnwrapped RecordRow record, String ticket) implements Received<Message> {
        @Override
        public Message taken(String ticket, Claim claim) {
            return new Message(record, ticket);
        }
    }

    /**
     * A task of a stage.
     *
     * @param ticket settles the task, on any node
     */
    record Task(@JsonUnwrapped TaskLine task, String ticket) implements Received<Task> {
        /** The time of a task runs from its take, not from its arrival at this node. */
        @Override
        public Task taken(String ticket, Claim claim) {
            return new Task(
                    claim instanceof TaskClaim held
                            ? task.withDeadline(held.standing().deadline())
                            : task,
                    ticket);
        }

        @Override
        public String taskKey() {
            return task.idempotencyKey();
        }
    }

    /**
     * A request on a topic.
     *
     * @param ticket answers the request, on any node
     */
    record Request(@JsonUnwrapped TopicRow message, String ticket) implements Received<Request> {
        @Override
        public Request taken(String ticket, Claim claim) {
            return new Request(message, ticket);
        }
    }
}
