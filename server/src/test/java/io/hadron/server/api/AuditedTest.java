package io.hadron.server.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.proto.wire.StatusRequest;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.tables.AllOperations;
import org.junit.jupiter.api.Test;

class AuditedTest {
    @Test
    void anOperationIsAChangeUnlessItsRowSaysOtherwise() {
        var added =
                Table.building(_ -> "")
                        .row("SOMETHING_NEW", StatusRequest.parser())
                        .needs(Needs.EVERY_CALLER)
                        .blocking((_, call) -> call.request());

        assertThat(added.audited()).isEqualTo(Audited.CHANGE);
        assertThat(added.has(Operation.Trait.FROM_MEMBERS)).isFalse();
        assertThat(
                        AllOperations.ROWS.stream()
                                .filter(row -> row.audited() == Audited.CHANGE)
                                .map(Operation::name))
                .contains(
                        "APPLY",
                        "DELETE",
                        "TRIM",
                        "GROUP_PAUSE",
                        "GROUP_RESUME",
                        "GROUP_SEEK",
                        "KAFKA_GROUP_SEEK",
                        "KAFKA_GROUP_DELETE",
                        "GROUP_CANCEL",
                        "TX_ABORT",
                        "PIPELINE_ORDER",
                        "NODE_MODE",
                        "MAINTENANCE",
                        "NODE_SET",
                        "NODE_REMOVE",
                        "REBALANCE",
                        "RECOVER",
                        "UPGRADE",
                        "JOIN",
                        "TOKEN_CREATE",
                        "TOKEN_REVOKE",
                        "USER_CREATE",
                        "USER_PASSWORD",
                        "USER_DELETE")
                .doesNotContain("PRODUCE", "SETTLE", "TX", "FETCH", "STATUS");
    }
}
