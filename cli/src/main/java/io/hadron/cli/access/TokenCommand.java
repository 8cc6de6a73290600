package io.hadron.cli.access;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.Confirmation;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.PrivateFile;
import io.hadron.cli.session.Session;
import io.hadron.cli.table.Column;
import io.hadron.cli.table.Table;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.access.AccessOperations;
import io.hadron.operations.access.CreatedToken;
import io.hadron.operations.access.TokenRow;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hadron token}. */
@Command(
        name = "token",
        description = "Create, list and revoke the access tokens of programs.",
        subcommands = {
            TokenCommand.Create.class,
            TokenCommand.ListTokens.class,
            TokenCommand.Revoke.class
        })
public final class TokenCommand {
    private TokenCommand() {}

    /** A new token whose secret is in a file, and null here. */
    private record SavedToken(@JsonUnwrapped TokenRow token, @Nullable String secret) {}

    @Command(name = "create", description = "Create a token, and print its secret once.")
    static final class Create extends CliCommand {
        @Parameters(index = "0", paramLabel = "NAME", description = "The name of the token.")
        private String name = "";

        @Option(
                names = "--role",
                required = true,
                split = ",",
                paramLabel = "ROLE",
                description =
                        "admin, operator, viewer, or one of hadron get roles; may be repeated.")
        private List<String> roles = new ArrayList<>();

        @Option(
                names = "--expires",
                paramLabel = "DURATION",
                description = "Lifetime, for instance 90d (default: never).")
        private @Nullable Duration expires;

        @Option(
                names = "--save",
                paramLabel = "FILE",
                description =
                        "Write the secret to a private file, and do not print it. An existing file keeps its owner.")
        private @Nullable String save;

        @Override
        protected int run(Session session) {
            Path file = save == null ? null : writable(session.env().path(save).toAbsolutePath());
            CreatedToken made = AccessOperations.createToken(session, name, roles, expires);
            String secret = made.secret() + "\n";
            if (file != null) {
                write(file, secret);
                session.output().object(new SavedToken(made.token(), null), _ -> "");
            } else {
                session.output().object(made, _ -> secret);
            }
            session.output().flush();
            session.say(
                    "Created the token "
                            + name
                            + "; expires: "
                            + AccessText.time(made.token().expires())
                            + (file == null
                                    ? ". Its secret cannot be shown again."
                                    : ". Its secret is in " + file));
            return ExitCode.OK;
        }

        private static Path writable(Path file) {
            Path folder = file.getParent();
            if (folder == null
                    || !Files.isDirectory(folder)
                    || !Files.isWritable(folder)
                    || (Files.exists(file) && !Files.isRegularFile(file))) {
                throw OperationFailure.failed(
                        "cannot write " + file + ", so no token was created",
                        "name a regular file in a folder that you may write");
            }
            return file;
        }

        private void write(Path file, String secret) {
            try {
                PrivateFile.replaceForItsReaders(file, secret.getBytes(StandardCharsets.UTF_8));
            } catch (IOException e) {
                throw new OperationFailure(
                        FailureKind.FAILED,
                        "the token exists, but its secret was not saved: " + e,
                        "hadron token revoke " + name + " --yes; then create it again",
                        e);
            }
        }
    }

    @Command(
            name = "list",
            aliases = "ls",
            description = "List the tokens. The last use is up to an hour behind.")
    static final class ListTokens extends CliCommand {
        @Override
        protected int run(Session session) {
            Table<TokenRow> table =
                    new Table<>(
                            Column.text("NAME", TokenRow::name),
                            Column.text("ROLES", row -> AccessText.roles(row.roles())),
                            Column.text("EXPIRES", row -> AccessText.time(row.expires())),
                            Column.text("LAST USE", row -> AccessText.time(row.lastUsed())),
                            Column.text("CREATED BY", TokenRow::createdBy));
            session.output().rows(AccessOperations.tokens(session), table);
            return ExitCode.OK;
        }
    }

    @Command(
            name = "revoke",
            aliases = {"delete", "rm"},
            description = "Revoke a token, and wait until all nodes have closed its connections.")
    static final class Revoke extends CliCommand {
        @Parameters(index = "0", paramLabel = "NAME", description = "The name of the token.")
        private String name = "";

        @Option(
                names = {"-y", "--yes"},
                description = "Do not ask for confirmation.")
        private boolean yes;

        @Override
        protected int run(Session session) {
            AccessOperations.checkName(name);
            Confirmation.require(session, yes, "Revoke the token " + name + "?");
            return AccessText.print(
                    session,
                    AccessOperations.revokeToken(session, name),
                    "The token " + name + " is revoked.");
        }
    }
}
