package io.hadron.outbox;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The state of an out table.
 *
 * @param waiting the number of rows that are neither published nor refused
 * @param oldestSeconds the age of the oldest of them; null if the table does not tell it
 * @param refused the number of rows that are marked with an error
 * @param served whether a connector holds the lock of the table
 * @param skipped the number of rows that are marked as published although the connector deletes
 * @param notes doubts about the table or the connection, for the operator
 */
public record TableStatus(
        String table,
        long waiting,
        @Nullable Double oldestSeconds,
        long refused,
        boolean served,
        long skipped,
        List<String> notes) {
    public TableStatus {
        notes = List.copyOf(notes);
    }

    /** A table without skipped rows and without notes. */
    public TableStatus(
            String table,
            long waiting,
            @Nullable Double oldestSeconds,
            long refused,
            boolean served) {
        this(table, waiting, oldestSeconds, refused, served, 0, List.of());
    }

    /**
     * Asks the database, on a connection of its own.
     *
     * @throws OutboxException if the settings do not fit the database
     * @throws SQLException if the database is away
     */
    public static TableStatus of(OutboxConfig config) throws SQLException {
        return of(config, _ -> {});
    }

    /**
     * As {@link #of(OutboxConfig)}.
     *
     * @param say is told when the database takes long
     */
    public static TableStatus of(OutboxConfig config, Consumer<String> say) throws SQLException {
        try (Notices notices = new Notices(config.database(), say);
                Session session = Session.open(config, notices)) {
            TableStatus status = new OutTable(session, config, notices).status();
            return !status.served && session.isShared() ? status.behindPooler() : status;
        } catch (SQLException e) {
            if (SqlFailure.of(e).isPermanent()) {
                throw config.database().refusal(e, Supervisor.NONE.urlSetting());
            }
            throw new SQLException(
                    config.database().describe(e), e.getSQLState(), e.getErrorCode(), e);
        }
    }

    private TableStatus behindPooler() {
        List<String> more = new ArrayList<>(notes);
        more.add(
                "A connector behind this pooler holds no lock, so it is not shown here. See its"
                        + " metric hadron_outbox_working");
        return new TableStatus(table, waiting, oldestSeconds, refused, served, skipped, more);
    }
}
