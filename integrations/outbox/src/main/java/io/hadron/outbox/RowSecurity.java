package io.hadron.outbox;

import java.sql.SQLException;
import java.util.Objects;

/** The rows that PostgreSQL's policies let the connector read, and then delete or mark. */
enum RowSecurity {
    ALL_ROWS,
    /** A policy has a condition. That may be meant, as with one connector for each tenant. */
    SOME_ROWS,
    NO_ROWS;

    /** A row needs one permissive policy, and all restrictive ones. The role 0 is PUBLIC. */
    private static final String POLICIES =
            """
            SELECT CASE WHEN bool_or(polpermissive) IS NOT TRUE THEN 'NO_ROWS'
                WHEN bool_or(polpermissive AND test = 'true') AND bool_and(polpermissive OR test = 'true')
                THEN 'ALL_ROWS' ELSE 'SOME_ROWS' END
            FROM pg_policy, pg_get_expr(polqual, polrelid) test
            WHERE test IS NOT NULL AND EXISTS (SELECT FROM unnest(polroles) holder
                WHERE CASE WHEN holder = 0 THEN true ELSE pg_has_role(holder, 'USAGE') END)
            AND polrelid =
            """;

    /** Reads the policies of a table whose row security is active. Call it in a transaction. */
    static RowSecurity read(Session session, OutboxConfig config) throws SQLException {
        RowSecurity reading = ofCommand(session, 'r');
        RowSecurity finishing = ofCommand(session, config.marks() ? 'w' : 'd');
        return reading.compareTo(finishing) > 0 ? reading : finishing;
    }

    private static RowSecurity ofCommand(Session session, char command) throws SQLException {
        String sql = POLICIES + session.relation() + " AND polcmd IN ('*', '" + command + "')";
        return valueOf(Objects.requireNonNull(session.ask(sql)));
    }

    static String advice(OutboxConfig config) {
        return "CREATE POLICY hadron ON "
                + config.table().sql(Dialect.POSTGRES)
                + " TO <the connector's user> USING (true)";
    }
}
