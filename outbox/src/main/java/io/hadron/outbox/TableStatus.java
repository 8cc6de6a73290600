package io.hadron.outbox;

import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * The state of an out table.
 *
 * @param waiting the number of rows that are neither published nor refused
 * @param oldestSeconds the age of the oldest of them; null if the table has no column for that
 * @param refused the number of rows that are marked with an error
 * @param served whether a connector holds the lock of the table
 */
public record TableStatus(
        String table, long waiting, @Nullable Double oldestSeconds, long refused, boolean served) {
    /**
     * Asks the database, on a connection of its own.
     *
     * @throws OutboxException if the settings do not fit the database
     * @throws SQLException if the database is away
     */
    public static TableStatus of(OutboxConfig config) throws SQLException {
        try (Connection connection = config.database().connect()) {
            return new OutTable(connection, config).status();
        } catch (SQLException e) {
            if (Database.isPermanent(e)) {
                throw config.database().refusal(e);
            }
            throw new SQLException(config.database().describe(e), e);
        }
    }
}
