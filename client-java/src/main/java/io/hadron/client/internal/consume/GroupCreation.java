package io.hadron.client.internal.consume;

import static io.hadron.client.internal.text.YamlText.quoted;

import io.hadron.client.GroupOptions;
import io.hadron.client.HadronException;
import io.hadron.client.StartAt;
import io.hadron.client.admin.Admin;
import io.hadron.client.admin.ChangeSet;
import io.hadron.client.internal.cluster.StreamName;
import io.hadron.proto.ErrorCode;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Creates a missing consumer group with a DDL document. */
final class GroupCreation {
    private final Admin admin;
    private final StreamName stream;
    private final String group;

    GroupCreation(Admin admin, StreamName stream, String group) {
        this.admin = admin;
        this.stream = stream;
        this.group = group;
    }

    void ensure(GroupOptions options, @Nullable StartAt start) {
        if (!isVisible()) {
            admin.apply(ChangeSet.of("subscription", yaml(options, start)));
        }
    }

    /** For a hidden group, the refusal of its creation names the right that is missing. */
    private boolean isVisible() {
        try {
            return !admin.get("Group", stream.namespace(), group).isEmpty();
        } catch (HadronException e) {
            if (e.code() != ErrorCode.FORBIDDEN) {
                throw e;
            }
            return false;
        }
    }

    String yaml(GroupOptions options, @Nullable StartAt start) {
        StringBuilder text = new StringBuilder();
        text.append("kind: Group\nmetadata: {namespace: ")
                .append(quoted(stream.namespace()))
                .append(", name: ")
                .append(quoted(group))
                .append("}\nspec:\n  stream: ")
                .append(quoted(stream.name()))
                .append('\n');
        if (options.ordering() == GroupOptions.Ordering.KEY) {
            text.append("  ordering: key\n");
        }
        if (options.maxDeliveries() > 0) {
            text.append("  maxDeliveries: ").append(options.maxDeliveries()).append('\n');
        }
        Duration from = options.backoffFrom();
        Duration to = options.backoffTo();
        if (from != null && to != null) {
            text.append("  backoff: {from: ")
                    .append(from.toMillis())
                    .append("ms, to: ")
                    .append(to.toMillis())
                    .append("ms}\n");
        }
        String deadLetter = options.deadLetter();
        if (deadLetter != null) {
            text.append("  deadLetter: ").append(quoted(deadLetter)).append('\n');
        }
        if (start != null) {
            text.append("  start: ").append(quoted(start(start))).append('\n');
        }
        return text.toString();
    }

    private static String start(StartAt start) {
        if (start instanceof StartAt.Latest) {
            return "latest";
        }
        if (start instanceof StartAt.Offset offset) {
            return Long.toString(offset.value());
        }
        if (start instanceof StartAt.Time time) {
            return time.value().toString();
        }
        return "first";
    }
}
