package io.hadron.operations.data;

import io.hadron.operations.Call;

/** Creates a stream on its first use. */
public final class MissingStream {
    private MissingStream() {}

    /** Returns whether the stream was missing. */
    public static boolean create(Call call, String name) {
        boolean created = call.admin().createStream(name);
        if (created) {
            call.say("Created stream " + name + ".");
        }
        return created;
    }
}
