package io.hadron.operations.connector;

import io.hadron.core.model.Kind;
import io.hadron.operations.Absent;
import io.hadron.operations.Call;
import io.hadron.operations.OneOf;
import io.hadron.operations.work.Document;
import io.hadron.operations.work.Documents;
import io.hadron.operations.work.Report;
import io.hadron.operations.worker.Heard;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The connection of an Account and the use of its rate, as its connectors and jobs report them.
 *
 * @param connection whether the other system takes its calls
 * @param error of the first user that fails
 * @param callsPerSecond of all users, over the last ten seconds
 * @param rateUsedPercent the used share of its rate; null if it has no rate
 * @param users its connectors, and its jobs that workers report
 */
public record AccountStatus(
        Connection connection,
        @Nullable String error,
        double callsPerSecond,
        @Nullable Long rateUsedPercent,
        List<User> users) {

    /** FAILING = a user has an error; UNTRIED = no user that runs has made a call. */
    public enum Connection {
        FAILING,
        WORKING,
        UNTRIED
    }

    /**
     * A connector or a job that uses an Account.
     *
     * @param kind the kind of its document
     * @param name its name in the namespace
     * @param state only for a connector
     * @param error its present failure
     * @param calls since its workers started
     * @param callsPerSecond over the last ten seconds
     * @param throttledMs how long rate limits have held it back
     */
    public record User(
            @OneOf({"Connector", "Job"}) String kind,
            String name,
            @Absent @Nullable ConnectorState state,
            @Nullable String error,
            long calls,
            double callsPerSecond,
            long throttledMs) {}

    public static AccountStatus of(Call call, Document account) {
        List<Heard> live =
                ConnectorOperations.workers(call, account.namespace()).stream()
                        .filter(Heard::isAlive)
                        .toList();
        List<User> users =
                new Documents(call.admin(), account.namespace())
                        .all().stream()
                                .filter(each -> account.name().equals(each.spec().account()))
                                .filter(each ->
                                        each.kind() == Kind.CONNECTOR
                                                || work(each, live).findAny().isPresent())
                                .map(each -> user(call, each, live))
                                .toList();
        double used = users.stream().mapToDouble(User::callsPerSecond).sum();
        double rate = account.spec().rate();
        return new AccountStatus(
                connectionOf(users),
                users.stream()
                        .filter(AccountStatus::fails)
                        .map(User::error)
                        .findFirst()
                        .orElse(null),
                rounded(used),
                rate > 0 ? Math.round(100 * used / rate) : null,
                users);
    }

    static Connection connectionOf(List<User> users) {
        if (users.stream().anyMatch(AccountStatus::fails)) {
            return Connection.FAILING;
        }
        // A pause hides the error of a connector, so its calls may all have failed.
        return users.stream()
                        .filter(user -> user.state() != ConnectorState.PAUSED)
                        .anyMatch(user -> user.calls() > 0)
                ? Connection.WORKING
                : Connection.UNTRIED;
    }

    private static boolean fails(User user) {
        return user.error() != null;
    }

    private static User user(Call call, Document user, List<Heard> live) {
        ConnectorRow connector =
                user.kind() == Kind.CONNECTOR
                        ? new ConnectorStatus(user, new Queues(call, user).read(1), live).row(null)
                        : null;
        String error =
                connector != null
                        ? connector.error()
                        : work(user, live)
                                .map(Report.Work::error)
                                .filter(text -> !text.isEmpty())
                                .findFirst()
                                .orElse(null);
        double perSecond =
                live.stream()
                        .filter(worker -> worker.spanMs() > 0)
                        .mapToDouble(worker ->
                                1000.0
                                        * Math.max(
                                                0,
                                                calls(user, worker.report())
                                                        - calls(user, worker.earlier()))
                                        / worker.spanMs())
                        .sum();
        return new User(
                user.kind().text(),
                user.name(),
                connector == null ? null : connector.state(),
                error,
                live.stream().mapToLong(worker -> calls(user, worker.report())).sum(),
                rounded(perSecond),
                work(user, live).mapToLong(Report.Work::throttledMs).sum());
    }

    private static Stream<Report.Work> work(Document user, List<Heard> live) {
        return live.stream().flatMap(worker -> ConnectorStatus.work(user, worker.report()));
    }

    private static long calls(Document user, Report report) {
        return ConnectorStatus.work(user, report)
                .mapToLong(work -> work.counters().getOrDefault(Report.CALLS, 0L))
                .sum();
    }

    private static double rounded(double rate) {
        return Math.round(rate * 100) / 100.0;
    }
}
