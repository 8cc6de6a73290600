package io.hadron.outbox;

import java.sql.SQLException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The messages for the operator. Thread-safe. */
final class Notices implements AutoCloseable {
    private static final long SLOW_SECONDS = 2;

    private final Database database;
    private final Consumer<String> say;
    private final Set<String> said = ConcurrentHashMap.newKeySet();
    private final ScheduledThreadPoolExecutor watch =
            new ScheduledThreadPoolExecutor(
                    1, Thread.ofPlatform().daemon().name("outbox-watch").factory());

    Notices(Database database, Consumer<String> say) {
        this.database = database;
        this.say = say;
        watch.setRemoveOnCancelPolicy(true);
    }

    void say(String text) {
        say.accept(text);
    }

    /** Says a text that does not name a row, unless it was said before. */
    void once(String text) {
        if (said.add(text)) {
            say.accept(text);
        }
    }

    /** Tells the operator if the database takes long. */
    <T> T watched(Session.Work<T> work) throws SQLException {
        Future<?> notice =
                watch.schedule(
                        () -> say("Waiting for " + database), SLOW_SECONDS, TimeUnit.SECONDS);
        try {
            return work.run();
        } finally {
            notice.cancel(false);
        }
    }

    @Override
    public void close() {
        watch.shutdownNow();
    }
}
