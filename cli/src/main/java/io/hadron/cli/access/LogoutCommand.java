package io.hadron.cli.access;

import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.Contexts;
import io.hadron.cli.session.Session;
import io.hadron.client.HadronClient;
import io.hadron.client.HadronException;
import io.hadron.client.admin.Revocation;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.Report;
import io.hadron.operations.access.AccessOperations;
import io.hadron.operations.access.RevocationResult;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;

/** {@code hadron logout}. */
@Command(name = "logout", description = "End the session of the context, and forget it.")
public final class LogoutCommand extends CliCommand {
    private static final Revocation NONE = new Revocation(List.of(), Duration.ZERO);

    private record LoggedOut(List<String> silentNodes, @Nullable String context, boolean ended) {}

    @Override
    protected int run(Session session) throws IOException {
        String name = Objects.requireNonNullElse(session.target().context(), "");
        Contexts contexts = Contexts.load(session.env());
        Contexts.Context context = contexts.all().getOrDefault(name, Contexts.Context.EMPTY);
        String login = context.login();
        if (login == null) {
            return print(
                    session,
                    name,
                    null,
                    "The context in use has no session at " + session.target().url() + ".");
        }
        // The secret is removed even if the cluster is away.
        contexts.all()
                .put(
                        name,
                        new Contexts.Context(
                                context.url(), context.credentials(), context.namespace(), null));
        contexts.save();
        try (HadronClient client = session.connect(builder -> builder.token(login).connect())) {
            return print(
                    session, name, client.admin().access().logout(), "Logged out of " + name + ".");
        } catch (HadronException | OperationFailure e) {
            if (e instanceof HadronException.Unauthorized refused && !Session.isFromTls(refused)) {
                session.say(refused.fault().message());
                return print(
                        session,
                        name,
                        null,
                        "The session is forgotten; the cluster no longer accepts it.");
            }
            session.say(
                    "The session is forgotten here, but a copy may work until it expires. hadron user passwd ends all sessions of a user.");
            throw e;
        }
    }

    private static int print(
            Session session, String context, @Nullable Revocation ended, String text) {
        Report<RevocationResult> report =
                AccessOperations.report(context, ended == null ? NONE : ended);
        LoggedOut result =
                new LoggedOut(
                        report.json().silentNodes(),
                        context.isEmpty() ? null : context,
                        ended != null);
        session.output().object(result, _ -> text + "\n");
        return session.finish(report);
    }
}
