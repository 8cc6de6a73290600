package io.hadron.outbox;

import io.hadron.ddl.FieldReader;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Map;
import java.util.Properties;
import java.util.Set;

/** The way to the database. */
final class Database {
    private static final int CONNECT_SECONDS = 5;
    private static final int ANSWER_MS = 60_000;

    /**
     * The classes of SQL states that a retry does not mend: login, unknown database or schema,
     * missing table or privilege, unfit column.
     */
    private static final Set<String> PERMANENT = Set.of("28", "3D", "3F", "42", "22", "0A");

    private final Dialect dialect;
    private final String url;
    private final Properties login = new Properties();

    private Database(Dialect dialect, String url) {
        this.dialect = dialect;
        this.url = url;
    }

    static Database read(FieldReader fields, Map<String, String> variables) {
        // MariaDB's driver also speaks to MySQL, but only under its own name.
        String url =
                fields.requiredText("url")
                        .orElse("jdbc:postgresql:")
                        .replaceFirst("^jdbc:mysql:", "jdbc:mariadb:");
        if (!url.matches("jdbc:(postgresql|mariadb):.*")) {
            fields.problem("url", "must begin with jdbc:postgresql:, jdbc:mariadb: or jdbc:mysql:");
        }
        Database database =
                new Database(
                        url.startsWith("jdbc:mariadb:") ? Dialect.MARIADB : Dialect.POSTGRES, url);
        fields.text("user").ifPresent(user -> database.login.put("user", user));
        fields.text("password").ifPresent(password -> database.login.put("password", password));
        fields.text("passwordEnv")
                .ifPresent(name -> {
                    String password = variables.get(name);
                    if (password == null) {
                        fields.problem("passwordEnv", "the variable " + name + " is not set");
                    } else {
                        database.login.put("password", password);
                    }
                });
        fields.finish();
        return database;
    }

    Dialect dialect() {
        return dialect;
    }

    Connection connect() throws SQLException {
        // The caller reports failures; the driver would log them a second time.
        System.setProperty("mariadb.logging.disable", "true");
        DriverManager.setLoginTimeout(CONNECT_SECONDS);
        Connection connection;
        try {
            connection = DriverManager.getDriver(url).connect(url, login);
        } catch (SQLException e) {
            if (e.getMessage() != null
                    && (e.getMessage().contains(url)
                            || e.getMessage().startsWith("No suitable driver"))) {
                throw new OutboxException(
                        "database.url is malformed",
                        "for instance jdbc:postgresql://localhost:5432/shop");
            }
            throw e;
        }
        try {
            connection.setNetworkTimeout(Runnable::run, ANSWER_MS);
            connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
            return connection;
        } catch (SQLException e) {
            connection.close();
            throw e;
        }
    }

    static boolean isPermanent(SQLException failure) {
        String state = failure.getSQLState();
        return state != null && state.length() >= 2 && PERMANENT.contains(state.substring(0, 2));
    }

    /** Returns the failure for an operator. */
    OutboxException refusal(SQLException failure) {
        return new OutboxException(
                describe(failure),
                "check the settings and the user's privileges; hadron outbox sql prints a suitable table");
    }

    String describe(SQLException failure) {
        SQLException first =
                failure.getNextException() == null ? failure : failure.getNextException();
        return this + ": " + String.valueOf(first.getMessage()).lines().findFirst().orElse("");
    }

    /** The address without its options, which may hold a password. */
    @Override
    public String toString() {
        return url.replaceFirst("[?;].*", "").replaceFirst("//.*@", "//");
    }
}
