package io.hadron.operations.connector;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.model.Kind;
import io.hadron.core.model.Labels;
import io.hadron.core.model.WorkSpec;
import io.hadron.operations.StoredTexts.BadRecord;
import io.hadron.operations.work.Document;
import io.hadron.operations.work.Report;
import io.hadron.operations.worker.Heard;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ConnectorStatusTest {
    private static final Document INBOX =
            new Document(
                    "shop",
                    "inbox",
                    7,
                    1,
                    1,
                    Labels.NONE,
                    WorkSpec.of(Kind.CONNECTOR)
                            .with("source", "directory")
                            .with("output", "lines")
                            .with("workers.name", "w"));
    private static final TaskRow DUE =
            new TaskRow("a.txt", ConnectorTask.Phase.WAITING, "", "", "");
    private static final TaskRow FAILING =
            new TaskRow("b.txt", ConnectorTask.Phase.RETRYING, "", "", "down");
    private static final TaskRow PARKED =
            new TaskRow("c.txt", ConnectorTask.Phase.PARKED, "", "", "bad");
    private static final Report IDLE = report("w", Report.State.ALIVE, 0, 0);

    private static Report report(
            String name,
            Report.State state,
            int running,
            long throttledMs,
            Report.Running... turns) {
        return new Report(
                name,
                "1",
                state,
                Map.of(),
                2,
                running,
                1,
                List.of(
                        new Report.Work(
                                "Connector",
                                "inbox",
                                7,
                                Report.Health.RUNNING,
                                "",
                                "",
                                0,
                                throttledMs,
                                0,
                                Map.of(),
                                List.of(turns),
                                null)));
    }

    private static String told(Report report, long silentMs, TaskRow... tasks) {
        Stored.Counts counts = new Stored.Counts(0, 1, List.of(tasks).contains(PARKED) ? 1 : 0);
        ConnectorStatus status =
                new ConnectorStatus(
                        INBOX,
                        new Stored(false, counts, 0, 0, List.of(tasks), ""),
                        List.of(new Heard(report, IDLE, 1, silentMs, 0)));
        return status.state() + " " + status.waitsFor();
    }

    @Test
    void theWorstTaskDecidesTheState() {
        assertThat(told(IDLE, 9_999, DUE)).isEqualTo("RUNNING ");
        assertThat(told(IDLE, 0, DUE, FAILING)).startsWith("RETRYING It backs off");
        assertThat(told(IDLE, 0, DUE, FAILING, PARKED))
                .startsWith("PARKED")
                .contains("b.txt: down")
                .endsWith("hadron connector retry shop/inbox");
        assertThat(told(IDLE, 10_000, PARKED)).startsWith("HALTED No worker is running");
    }

    @Test
    void eachCauseOfWaitingIsNamed() {
        assertThat(told(report("other", Report.State.ALIVE, 0, 0), 0))
                .startsWith("HALTED No live worker has the labels")
                .endsWith("-n shop --name w --files DIR");
        assertThat(told(report("w", Report.State.LOW_MEMORY, 0, 0), 0)).contains("low on memory");
        assertThat(told(report("w", Report.State.DRAINING, 0, 0), 0)).contains("stopping");
        assertThat(told(report("w", Report.State.ALIVE, 2, 0), 0, DUE)).contains("No slot is free");
        assertThat(told(report("w", Report.State.ALIVE, 0, 500), 0)).contains("rate limit");
        assertThat(
                        told(
                                report(
                                        "w",
                                        Report.State.ALIVE,
                                        1,
                                        0,
                                        new Report.Running("read", "a.txt", "", "", 45_000)),
                                0))
                .contains("a.txt has run for 45s");
    }

    @Test
    void theCommandAndTheBadRecordAreFields() {
        String error = "Line 7 is damaged. " + Skipping.advice(INBOX, "0123456789abcdef");
        TaskRow bad = new TaskRow("c.txt", ConnectorTask.Phase.PARKED, "", "", error);
        Stored stored = new Stored(false, new Stored.Counts(0, 0, 1), 0, 0, List.of(bad), "");
        ConnectorRow halted = new ConnectorStatus(INBOX, stored, List.of()).row(null);
        assertThat(halted.command()).isEqualTo("hadron worker run -n shop --name w --files DIR");
        assertThat(halted.badRecord())
                .isEqualTo(new BadRecord("Line 7 is damaged.", "0123456789abcdef"));
        Heard worker = new Heard(IDLE, IDLE, 1, 0, 0);
        assertThat(new ConnectorStatus(INBOX, stored, List.of(worker)).row(null).command())
                .isNull();
    }

    @Test
    void aBriefWaitForAPermitDoesNotBlameTheRate() {
        Heard worker = new Heard(report("w", Report.State.ALIVE, 0, 500), IDLE, 1, 0, 10_000);
        Stored stored = new Stored(false, new Stored.Counts(0, 1, 0), 0, 0, List.of(), "");
        assertThat(new ConnectorStatus(INBOX, stored, List.of(worker)).waitsFor()).isEmpty();
    }

    @Test
    void theCallsOfAPausedConnectorProveNoConnection() {
        assertThat(afterOneCall(ConnectorState.RUNNING)).hasToString("WORKING");
        assertThat(afterOneCall(ConnectorState.PAUSED)).hasToString("UNTRIED");
    }

    private static AccountStatus.Connection afterOneCall(ConnectorState state) {
        return AccountStatus.connectionOf(
                List.of(new AccountStatus.User("Connector", "inbox", state, null, 1, 0, 0)));
    }
}
