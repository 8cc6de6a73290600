package io.hadron.operations.connector;

import io.hadron.client.Message;
import io.hadron.core.model.Owned;
import io.hadron.operations.connector.ConnectorTask.Phase;
import io.hadron.operations.work.Document;
import io.hadron.operations.work.Report;
import io.hadron.operations.work.Task;
import io.hadron.proto.batch.RecordHeader;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A task or a parked record in a status. Empty texts stand for none. */
record TaskRow(String id, Phase phase, String worker, String checkpoint, String error) {

    static TaskRow running(String worker, Report.Running task) {
        return new TaskRow(
                task.id(),
                task.error().isEmpty() ? Phase.RUNNING : Phase.RETRYING,
                worker,
                task.checkpoint(),
                task.error());
    }

    static TaskRow waiting(Message message) {
        Task task = taskOf(message);
        return new TaskRow(
                task.id(),
                task.error().isEmpty() ? Phase.WAITING : Phase.RETRYING,
                "",
                task.checkpointText(),
                task.error());
    }

    static TaskRow parked(Document connector, Message message) {
        String reason = Objects.requireNonNullElse(message.header("hadron-dl-reason"), "");
        String cause =
                reason.isEmpty() ? "The group gave it up after too many deliveries." : reason;
        if (connector.owns(Owned.INPUT)) {
            return new TaskRow(origin(message), Phase.PARKED, "", "", cause);
        }
        Task task = taskOf(message);
        return new TaskRow(
                task.id(),
                Phase.PARKED,
                "",
                task.checkpointText(),
                task.error().isEmpty() ? cause : task.error());
    }

    /** An unreadable task has no kind, and shows the cause as its error. */
    static Task taskOf(Message message) {
        try {
            return Task.decode(message);
        } catch (IllegalArgumentException e) {
            return Task.of("", "offset " + message.offset(), new byte[0])
                    .failed(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Each parking appends headers. The last ones that do not name {@code tasks} have the place in
     * the input.
     */
    static String origin(Message letter) {
        Map<String, String> marks = new HashMap<>();
        for (RecordHeader header : letter.headers().reversed()) {
            byte[] value = header.value();
            String text = value == null ? "" : new String(value, StandardCharsets.UTF_8);
            marks.put(header.key(), text);
            // The stream had another name before a restore or a promotion.
            if (header.key().equals("hadron-dl-stream")
                    && Owned.part(text.substring(text.indexOf('/') + 1)) != Owned.TASKS) {
                return text
                        + "/"
                        + marks.get("hadron-dl-partition")
                        + "/"
                        + marks.get("hadron-dl-offset");
            }
        }
        return "offset " + letter.offset();
    }

    /** Returns the error, with the task's name unless the error has it. */
    String namedError() {
        // The id of a file ends with its version.
        String name = id.replaceFirst("@[^@]*$", "");
        return error.contains(name) || id.equals(Queues.PLANNER) ? error : name + ": " + error;
    }

    ConnectorTask shown() {
        return new ConnectorTask(id, phase, orNull(worker), orNull(checkpoint), orNull(error));
    }

    static @Nullable String orNull(String text) {
        return text.isEmpty() ? null : text;
    }
}
