package io.hadron.cli.access;

import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.Confirmation;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Session;
import io.hadron.cli.table.Column;
import io.hadron.cli.table.Table;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.access.AccessOperations;
import io.hadron.operations.access.UserRow;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hadron user}. */
@Command(
        name = "user",
        description = {
            "Manage the people who log in with a password.",
            "Passwords come from a prompt, or from standard input."
        },
        subcommands = {
            UserCommand.Create.class,
            UserCommand.ListUsers.class,
            UserCommand.Passwd.class,
            UserCommand.Delete.class
        })
public final class UserCommand {
    private UserCommand() {}

    @Command(
            name = "create",
            description = "Create a user, with a password of 12 to 1,024 characters.")
    static final class Create extends CliCommand {
        @Parameters(index = "0", paramLabel = "NAME", description = "The name of the user.")
        private String name = "";

        @Option(
                names = "--role",
                required = true,
                split = ",",
                paramLabel = "ROLE",
                description =
                        "admin, operator, viewer, or one of hadron get roles; may be repeated.")
        private List<String> roles = new ArrayList<>();

        @Override
        protected int run(Session session) throws IOException {
            AccessOperations.checkName(name);
            String password = new Prompts(session).newPassword();
            session.output()
                    .object(
                            AccessOperations.createUser(session, name, password, roles),
                            _ ->
                                    "Created the user "
                                            + name
                                            + ". Next: hadron login --user "
                                            + name
                                            + "\n");
            return ExitCode.OK;
        }
    }

    @Command(name = "list", aliases = "ls", description = "List the users.")
    static final class ListUsers extends CliCommand {
        @Override
        protected int run(Session session) {
            Table<UserRow> table =
                    new Table<>(
                            Column.text("NAME", UserRow::name),
                            Column.text("ROLES", row -> AccessText.roles(row.roles())),
                            Column.text("CREATED", UserRow::created),
                            Column.text("CREATED BY", UserRow::createdBy));
            session.output().rows(AccessOperations.users(session), table);
            return ExitCode.OK;
        }
    }

    @Command(
            name = "passwd",
            description = {
                "Change a password, and end the sessions of its user.",
                "For your own, standard input has two lines: the old password, then the new one."
            })
    static final class Passwd extends CliCommand {
        @Parameters(
                index = "0",
                arity = "0..1",
                paramLabel = "NAME",
                description = "The user (default: you).")
        private @Nullable String name;

        @Override
        protected int run(Session session) throws IOException {
            String caller = session.admin().access().whoAmI().id();
            if (name != null && !caller.equals("user:" + name)) {
                AccessOperations.checkName(name);
                return AccessText.print(
                        session,
                        AccessOperations.setPassword(
                                session, name, new Prompts(session).newPassword()),
                        "The password of " + name + " is changed.");
            }
            if (!caller.startsWith("user:")) {
                throw OperationFailure.usage(
                        caller + " has no password", "name the user: hadron user passwd NAME");
            }
            List<String> both = new Prompts(session).oldAndNewPassword();
            return AccessText.print(
                    session,
                    AccessOperations.changePassword(session, both.getFirst(), both.getLast()),
                    "Your password is changed. Next: hadron login");
        }
    }

    @Command(
            name = "delete",
            aliases = "rm",
            description = "Delete a user, and end the user's sessions.")
    static final class Delete extends CliCommand {
        @Parameters(index = "0", paramLabel = "NAME", description = "The name of the user.")
        private String name = "";

        @Option(
                names = {"-y", "--yes"},
                description = "Do not ask for confirmation.")
        private boolean yes;

        @Override
        protected int run(Session session) {
            AccessOperations.checkName(name);
            Confirmation.ask(session, yes, "Delete the user " + name + "?");
            return AccessText.print(
                    session,
                    AccessOperations.deleteUser(session, name),
                    "The user " + name + " is deleted.");
        }
    }
}
