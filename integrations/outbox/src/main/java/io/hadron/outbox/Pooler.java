package io.hadron.outbox;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.postgresql.PGConnection;

/** Recognizes a pooler in transaction mode before PostgreSQL, without changing any session. */
final class Pooler {
    private static final int PATIENCE_MS = 1_500;

    /** The connection that asks next. The pattern is uneven, since a pool may serve in turns. */
    private static final String TURNS = "aababbbaabab";

    private Pooler() {}

    /**
     * A pooler announces a process id of its own making. In session mode two of its clients keep
     * two different server processes. In doubt the session counts as shared.
     *
     * @param connection must have no open transaction
     */
    static boolean shares(Connection connection, Database database) throws SQLException {
        int own = process(connection);
        if (own == connection.unwrap(PGConnection.class).getBackendPID()) {
            return false;
        }
        try (Connection second = database.connect()) {
            second.setNetworkTimeout(Runnable::run, PATIENCE_MS);
            int other = process(second);
            boolean apart = other != own;
            for (int i = 0; apart && i < TURNS.length(); i++) {
                apart =
                        TURNS.charAt(i) == 'a'
                                ? process(connection) == own
                                : process(second) == other;
            }
            return !apart;
        } catch (SQLException noSecondSession) {
            return true;
        }
    }

    private static int process(Connection connection) throws SQLException {
        try (Statement query = connection.createStatement();
                ResultSet answer = query.executeQuery("SELECT pg_backend_pid()")) {
            answer.next();
            int process = answer.getInt(1);
            if (!connection.getAutoCommit()) {
                connection.commit();
            }
            return process;
        }
    }
}
