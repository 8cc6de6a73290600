package io.hadron.cli.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.cli.output.Column;
import io.hadron.cli.session.Session;
import io.hadron.operations.Json;
import io.hadron.operations.Report;

/** Output that the commands of this package share. */
final class AccessText {
    static final Column ROLES = new Column("ROLES", AccessText::roles, false);

    private AccessText() {}

    static String roles(JsonNode node) {
        return node.path("roles").isEmpty()
                ? "none"
                : String.join(",", Json.texts(node.path("roles")));
    }

    static Column time(String title, String field) {
        return new Column(title, row -> row.path(field).asText("never"), false);
    }

    /** Prints the report of a revocation. Returns the exit code. */
    static int print(Session session, Report<ObjectNode> report, String text) {
        session.output().object(report.json(), _ -> text + "\n");
        return session.finish(report);
    }
}
