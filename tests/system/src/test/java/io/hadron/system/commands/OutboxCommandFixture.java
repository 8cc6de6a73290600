package io.hadron.system.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.cli.CliRun;
import io.hadron.fixtures.database.TableFixture;
import java.sql.SQLException;

/** Creates the table and the stream of a test with the commands that users run. */
abstract class OutboxCommandFixture extends TableFixture {
    static final TestNode NODE = TestNode.shared();

    OutboxCommandFixture(String dialect) {
        super(dialect, NODE.namespace());
    }

    void createStream(String ids) {
        assertThat(NODE.run("stream", "create", stream, "--out-table", ids).code()).isZero();
    }

    void usualTable() throws SQLException {
        createStream("integer");
        String script =
                CliRun.offline().run("outbox", "sql", "--dialect", dialect, "--table", table).out();
        database.execute(script);
    }
}
