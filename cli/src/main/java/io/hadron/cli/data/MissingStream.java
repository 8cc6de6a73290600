package io.hadron.cli.data;

import io.hadron.cli.session.Session;

/** The option {@code --create} of {@code pub} and {@code sub}. */
final class MissingStream {
    private MissingStream() {}

    /** Returns whether the stream was missing. */
    static boolean create(Session session, String name) {
        boolean created = session.admin().createStream(name);
        if (created) {
            session.say("Created stream " + name + ".");
        }
        return created;
    }
}
