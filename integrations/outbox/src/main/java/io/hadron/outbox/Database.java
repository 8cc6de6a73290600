package io.hadron.outbox;

import io.hadron.ddl.FieldReader;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/** The way to the database. */
final class Database {
    private static final int ANSWER_MS = 60_000;
    private static final int MYSQL_NEEDS_TLS = 3159;
    private static final String NEEDS_KEY = "RSA public key";
    private static final String LACKS_TLS = "ssl not enabled";

    private final Dialect dialect;
    private final String url;
    private final Map<String, String> login = new ConcurrentHashMap<>();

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

    void useLogin(Map<String, String> values) {
        login.putAll(values);
    }

    Dialect dialect() {
        return dialect;
    }

    /** Opens a connection. It changes nothing in the session, which a pooler may share. */
    Connection connect() throws SQLException {
        Connection connection = login();
        try {
            connection.setNetworkTimeout(Runnable::run, ANSWER_MS);
            return connection;
        } catch (SQLException e) {
            connection.close();
            throw e;
        }
    }

    List<ConnectAttempt> attempts() {
        return ConnectAttempt.all(dialect, url, login);
    }

    /** PostgreSQL's attempts are its hosts, and those of MariaDB its modes of TLS. */
    private Connection login() throws SQLException {
        SQLException failure = null;
        for (ConnectAttempt attempt : attempts()) {
            try {
                return open(attempt);
            } catch (SQLException e) {
                boolean lacksTls = SqlFailure.text(e).contains(LACKS_TLS);
                boolean needsTls =
                        e.getErrorCode() == MYSQL_NEEDS_TLS
                                || SqlFailure.text(e).contains(NEEDS_KEY);
                if (dialect == Dialect.MARIADB && !lacksTls && !needsTls) {
                    throw e;
                }
                failure = lacksTls && failure != null ? failure : e;
            }
        }
        throw Objects.requireNonNull(failure);
    }

    private static Connection open(ConnectAttempt attempt) throws SQLException {
        // The caller reports failures; the driver would log them a second time.
        System.setProperty("mariadb.logging.disable", "true");
        try {
            return DriverManager.getDriver(attempt.url())
                    .connect(attempt.url(), attempt.properties());
        } catch (SQLException e) {
            String text = String.valueOf(e.getMessage());
            if (text.contains(attempt.url())
                    || text.startsWith("No suitable driver")
                    || text.startsWith("error parsing url")) {
                throw new OutboxException(
                        "database.url is malformed",
                        "for instance jdbc:postgresql://localhost:5432/shop");
            }
            throw e;
        }
    }

    /** Returns a permanent failure for an operator. */
    OutboxException refusal(SQLException failure, String urlSetting) {
        String advice;
        if (SqlFailure.text(failure).contains(NEEDS_KEY)) {
            advice =
                    "MySQL takes a password only over TLS or with its key: put sslMode=trust or"
                            + " allowPublicKeyRetrieval=true into "
                            + urlSetting;
        } else if (SqlFailure.of(failure) == SqlFailure.TLS) {
            boolean postgres = dialect == Dialect.POSTGRES;
            advice =
                    "the server needs TLS, with a certificate for its name. Name its authority with "
                            + (postgres ? "sslrootcert=FILE" : "serverSslCert=FILE")
                            + ", or on a worker with the Account's secret ca. Or put "
                            + (postgres ? "sslmode=require" : "sslMode=trust")
                            + " (not verified) or "
                            + (postgres ? "sslmode=disable" : "sslMode=disable")
                            + " (not encrypted) into "
                            + urlSetting;
        } else if (SqlFailure.of(failure) == SqlFailure.LOGIN) {
            advice =
                    "check "
                            + urlSetting
                            + ", the user and the password, and that the user may log in";
        } else if ("42P01".equals(failure.getSQLState())) {
            advice =
                    "check the setting table; a name with capitals needs both kinds of quotes:"
                            + " table: '\"Outbox\"'; hadron outbox sql prints a suitable table";
        } else {
            advice =
                    "check the settings and the user's privileges; hadron outbox sql prints a"
                            + " suitable table";
        }
        return new OutboxException(describe(failure), advice);
    }

    String describe(SQLException failure) {
        return this + ": " + SqlFailure.text(failure);
    }

    /** The address without its options, which may hold a password. */
    @Override
    public String toString() {
        return url.replaceFirst("[?;].*", "").replaceFirst("//.*@", "//");
    }
}
