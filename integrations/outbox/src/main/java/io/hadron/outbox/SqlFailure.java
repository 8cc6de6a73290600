package io.hadron.outbox;

import java.io.IOException;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

/** The kinds of errors of a database. An unknown error counts as temporary, and is reported. */
enum SqlFailure {
    /** A retry can succeed: a lost connection, a lock, a deadlock, a full disk, a fail-over. */
    TEMPORARY,
    /** The server or the user has no connection left. A retry can succeed. */
    LIMIT,
    /** The login is refused. */
    LOGIN,
    /** The server has no TLS, or a certificate that the connector cannot verify. */
    TLS,
    /** The settings do not fit the database: a name, a type or a privilege. */
    SETTINGS,
    /** A constraint or a trigger refuses the change of one row. */
    ROW;

    /** MySQL gives two of these the state 42000, which otherwise means a wrong statement. */
    private static final Set<Integer> MYSQL_LIMITS = Set.of(1040, 1203, 1226);

    /** Too many prepared statements (42000); a login that is blocked for some time. */
    private static final Set<Integer> MYSQL_TEMPORARY = Set.of(1461, 3955);

    /** A host without access, an unknown method, an expired or locked account, a need for TLS. */
    private static final Set<Integer> MYSQL_LOGIN =
            Set.of(1130, 1251, 1820, 1862, 3118, 3159, 4151);

    /** Safe updates, mixed collations, a view that is read-only, a binary log of statements. */
    private static final Set<Integer> MYSQL_SETTINGS = Set.of(1175, 1267, 1288, 1395, 1665);

    /** Unknown database or schema; name or privilege; unfit value; unsupported; beyond a limit. */
    private static final Set<String> SETTINGS_CLASSES = Set.of("3D", "3F", "42", "22", "0A", "54");

    /** Constraints, errors of triggers in both dialects, and the check option of a view. */
    private static final Set<String> ROW_CLASSES = Set.of("23", "09", "27", "P0", "45", "44");

    /** PgBouncer and the drivers report these with the states of a lost connection. */
    private static final Pattern LOGIN_TEXT =
            Pattern.compile(
                    "authentication failed|no such (user|database)|no password was provided"
                            + "|RSA public key");

    /** These have such states too. An expired certificate is not among them: it gets renewed. */
    private static final Pattern TLS_TEXT =
            Pattern.compile(
                    "ssl not enabled|does not support SSL|PKIX path(?!.*validity check)"
                            + "|Self signed certificates"
                            + "|SSL hostname verification|hostnameverifier|SSL root certificate"
                            + "|SSLSocketFactory class|cannot send password in clear");

    static SqlFailure of(SQLException failure) {
        SQLException first = first(failure);
        String state = Objects.requireNonNullElse(first.getSQLState(), "");
        String stateClass = state.substring(0, Math.min(2, state.length()));
        int code = first.getErrorCode();
        if (state.equals("53300") || MYSQL_LIMITS.contains(code)) {
            return LIMIT;
        }
        // 42P05: a pooler has given us a session with another client's prepared statement.
        if (state.equals("42P05") || MYSQL_TEMPORARY.contains(code)) {
            return TEMPORARY;
        }
        if (ROW_CLASSES.contains(stateClass)) {
            return ROW;
        }
        if (SETTINGS_CLASSES.contains(stateClass) || MYSQL_SETTINGS.contains(code)) {
            return SETTINGS;
        }
        if (TLS_TEXT.matcher(String.valueOf(first.getMessage())).find()) {
            return TLS;
        }
        boolean login =
                stateClass.equals("28")
                        || MYSQL_LOGIN.contains(code)
                        || LOGIN_TEXT.matcher(String.valueOf(first.getMessage())).find();
        return login ? LOGIN : TEMPORARY;
    }

    boolean isPermanent() {
        return this != TEMPORARY && this != LIMIT;
    }

    /** Returns the first line of the message, without the number of the connection. */
    static String text(SQLException failure) {
        SQLException first = first(failure);
        String message = String.valueOf(first.getMessage());
        // PostgreSQL's driver says only "The connection attempt failed." for a silent server.
        if (first.getCause() instanceof IOException cause
                && cause.getMessage() != null
                && !message.contains(cause.getMessage())) {
            message += " (" + cause.getMessage() + ")";
        }
        return message.lines().findFirst().orElse("").replaceAll("\\(conn=-?\\d+\\) ", "");
    }

    /** The failure of a batch quotes its statement, and hides the cause behind it. */
    private static SQLException first(SQLException failure) {
        return failure.getNextException() == null ? failure : failure.getNextException();
    }
}
