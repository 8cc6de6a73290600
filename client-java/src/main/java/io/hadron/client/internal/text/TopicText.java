package io.hadron.client.internal.text;

import io.hadron.proto.TopicNames;
import org.jspecify.annotations.Nullable;

/** Explains why the name of a topic is refused. */
public final class TopicText {
    private TopicText() {}

    /** Returns the quoted name with its problem, or null if the topic or pattern is valid. */
    public static @Nullable String problem(String name, boolean pattern) {
        String problem = TopicNames.problem(name, pattern);
        if (problem == null) {
            return null;
        }
        String shown = name.substring(0, Math.min(name.length(), TopicNames.MAX_LENGTH));
        return "\"" + shown + "\": " + problem;
    }
}
