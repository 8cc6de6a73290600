package io.hadron.cli.outbox;

import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Session;
import io.hadron.cli.session.StopSignal;
import io.hadron.client.HadronClient;
import io.hadron.core.model.FileText;
import io.hadron.ddl.SourceFile;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import io.hadron.outbox.Connector;
import io.hadron.outbox.Dialect;
import io.hadron.outbox.OutboxConfig;
import io.hadron.outbox.OutboxException;
import io.hadron.outbox.TableStatus;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.sql.SQLException;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "outbox",
        description = "Publish the rows of a database table, each exactly once.",
        subcommands = {
            OutboxCommand.RunConnector.class,
            OutboxCommand.PrintSql.class,
            OutboxCommand.ShowTable.class
        })
public final class OutboxCommand {
    private static final int MAX_CONFIG_BYTES = 1 << 20;

    /** A command that reads the settings of a connector. */
    abstract static class WithConfig extends CliCommand {
        @Option(
                names = {"-c", "--config"},
                paramLabel = "FILE",
                required = true,
                description = "The settings, in YAML.")
        private String file = "";

        abstract void run(Session session, OutboxConfig config) throws SQLException;

        @Override
        protected int run(Session session) {
            try {
                run(
                        session,
                        OutboxConfig.parse(
                                new SourceFile(file, text(session)), session.env().variables()));
                return ExitCode.OK;
            } catch (OutboxException e) {
                throw new OperationFailure(
                        FailureKind.FAILED, String.valueOf(e.getMessage()), e.advice(), e);
            } catch (SQLException e) {
                throw new OperationFailure(
                        FailureKind.UNAVAILABLE,
                        String.valueOf(e.getMessage()),
                        "check database.url, and that the database runs and has a connection to spare",
                        e);
            }
        }

        private String text(Session session) {
            try (InputStream in = Files.newInputStream(session.env().path(file))) {
                byte[] bytes = in.readNBytes(MAX_CONFIG_BYTES + 1);
                if (bytes.length > MAX_CONFIG_BYTES) {
                    throw OperationFailure.failed(
                            file + " is larger than 1 MiB", "name the file with the settings");
                }
                return FileText.decode(bytes);
            } catch (NoSuchFileException e) {
                throw new OperationFailure(
                        FailureKind.FAILED, "there is no file " + file, "check the path", e);
            } catch (IOException | IllegalArgumentException e) {
                throw new OperationFailure(
                        FailureKind.FAILED,
                        file + " cannot be read: " + e.getMessage(),
                        "name a YAML file that this user may read",
                        e);
            }
        }
    }

    @Command(
            name = "run",
            description = {
                "Publish the rows of a table until Ctrl-C. Further instances stand by. The least settings:",
                "  database: {url: 'jdbc:postgresql://localhost/shop', user: shop, password: secret}",
                "  table: outbox",
                "  stream: orders-outbox"
            })
    static final class RunConnector extends WithConfig {
        @Override
        void run(Session session, OutboxConfig config) {
            try (StopSignal _ = new StopSignal();
                    HadronClient client =
                            session.connect(builder ->
                                    builder.name("hadron-outbox").lazy(true).connect())) {
                new Connector(config, client, session.target().namespace(), session::say).run();
            }
        }
    }

    @Command(
            name = "sql",
            description = "Print the SQL for a suitable table, and an example transaction.")
    static final class PrintSql extends CliCommand {
        @Option(
                names = "--dialect",
                paramLabel = "postgres|mariadb",
                required = true,
                description = "The database; mariadb also suits MySQL.")
        private String dialect = "";

        @Option(names = "--table", paramLabel = "NAME", description = "Default: outbox.")
        private String table = "outbox";

        @Option(
                names = "--trigger",
                description =
                        "Add a trigger that wakes the connector at each commit (PostgreSQL). It"
                                + " shortens the delay, and slows the application's commits.")
        private boolean trigger;

        @Override
        protected int run(Session session) {
            Dialect chosen =
                    switch (dialect.toLowerCase(Locale.ROOT)) {
                        case "postgres", "postgresql" -> Dialect.POSTGRES;
                        case "mariadb", "mysql" -> Dialect.MARIADB;
                        default ->
                                throw OperationFailure.usage(
                                        "unknown dialect " + dialect, "use postgres or mariadb");
                    };
            if (trigger && chosen != Dialect.POSTGRES) {
                throw OperationFailure.usage(
                        "only PostgreSQL can wake the connector", "leave out --trigger");
            }
            try {
                session.output().print(chosen.script(table, trigger));
            } catch (IllegalArgumentException e) {
                throw new OperationFailure(
                        FailureKind.USAGE,
                        "--table " + e.getMessage(),
                        "for instance --table shop.outbox",
                        e);
            }
            return ExitCode.OK;
        }
    }

    @Command(
            name = "status",
            description = "Show the waiting and the refused rows, and whether a connector works.")
    static final class ShowTable extends WithConfig {
        @Override
        void run(Session session, OutboxConfig config) throws SQLException {
            TableStatus status = TableStatus.of(config, session::say);
            status.notes().forEach(session::say);
            session.output().object(OutboxStatus.of(status), OutboxStatus::text);
        }
    }
}
