package io.hadron.operations.data;

import io.hadron.client.Consumer;
import io.hadron.client.Reader;
import io.hadron.client.StartAt;
import io.hadron.client.SubscriptionBuilder;
import io.hadron.operations.Call;
import org.jspecify.annotations.Nullable;

/** Opens a stream for its records as they arrive, with or without a consumer group. */
public final class Follow {
    private final Call call;
    private final String stream;
    private final @Nullable StartAt start;
    private final boolean create;
    private final boolean created;

    /**
     * Checks the start, after it has created a missing stream if the caller wants that.
     *
     * @param start null = latest without a group, first for a new group
     * @param create whether to create the stream and the group if they do not exist
     */
    public Follow(Call call, String stream, @Nullable StartAt start, boolean create) {
        this.call = call;
        this.stream = stream;
        this.start = start;
        this.create = create;
        this.created = create && MissingStream.create(call, stream);
        if (start != null) {
            Starts.check(call, "--from", start, stream);
        }
    }

    public Reader reader() {
        // On a stream created just now, every record is new, so start at the first.
        StartAt otherwise = created ? StartAt.first() : StartAt.latest();
        return call.client().reader(stream).from(start == null ? otherwise : start).open();
    }

    /** Returns true if a start was given, but the group exists and keeps its position. */
    public boolean ignoresStart(String group) {
        String namespace = stream.substring(0, stream.indexOf('/'));
        return start != null && !call.admin().get("Group", namespace, group).isEmpty();
    }

    /** Joins a group of the stream's namespace; a member of null = the client's default name. */
    public Consumer consumer(String group, @Nullable String member, int maxInFlight) {
        SubscriptionBuilder builder =
                call.client().subscription(stream).group(group).maxInFlight(maxInFlight);
        if (member != null) {
            builder.member(member);
        }
        if (start != null) {
            builder.from(start);
        }
        if (create) {
            builder.createGroup();
        }
        return builder.open();
    }
}
