package io.hadron.cli.access;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.Contexts;
import io.hadron.cli.session.Credentials;
import io.hadron.cli.session.Env;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Session;
import io.hadron.cli.session.Target;
import io.hadron.client.ClientOptions;
import io.hadron.client.admin.LoginSession;
import io.hadron.core.model.Names;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.access.AccessOperations;
import io.hadron.operations.access.CallerDetails;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code hadron login}. */
@Command(
        name = "login",
        description = {
            "Start a session of twelve hours, and keep it in the context.",
            "Without --user, a token from an option or a variable starts the session."
        })
public final class LoginCommand extends CliCommand {
    @Option(
            names = {"-u", "--user"},
            paramLabel = "NAME",
            description = "The user. The password comes from a prompt, or from standard input.")
    private @Nullable String user;

    private record LoggedIn(@JsonUnwrapped CallerDetails caller, String context) {}

    @Override
    protected int run(Session session) throws IOException {
        Target target = session.target();
        Env env = session.env();
        if (target.context() == null
                && (session.options().context() != null
                        || env.variable("HADRON_CONTEXT") != null)) {
            throw OperationFailure.usage(
                    target.url()
                            + " (from "
                            + target.source()
                            + ") is not among the addresses of the named context",
                    "name either the context or the URL");
        }
        boolean byVariable = Credentials.ofVariables(env).hasToken();
        LoginSession login =
                user == null && (byVariable || session.options().credentials().hasToken())
                        ? session.admin().access().login()
                        : withPassword(session);
        String context = keep(session, login);
        if (byVariable) {
            session.say(
                    "warning: the token in your environment hides this session. Run: unset HADRON_TOKEN HADRON_TOKEN_FILE");
        }
        session.output()
                .object(
                        new LoggedIn(CallerDetails.of(login.caller()), context),
                        done ->
                                "Logged in to "
                                        + context
                                        + " as "
                                        + login.caller().id()
                                        + " until "
                                        + done.caller().expires()
                                        + ".\n");
        return ExitCode.OK;
    }

    private LoginSession withPassword(Session session) throws IOException {
        Prompts prompts = new Prompts(session);
        String name = user == null ? prompts.user() : user;
        AccessOperations.checkName(name);
        String password = prompts.password();
        return session.connect(builder -> builder.login(name, password));
    }

    /** Stores the session in a context of the target's URL, and returns the name of that. */
    private static String keep(Session session, LoginSession login) throws IOException {
        Target target = session.target();
        Contexts contexts = Contexts.load(session.env());
        String name = target.context();
        // A session that began with TLS must not be sent to the plain URL of a context.
        if (name == null
                || Target.isTls(target.url())
                        != Target.isTls(Objects.toString(contexts.require(name).url(), ""))) {
            name = nameFor(target.url(), contexts);
            contexts.all()
                    .putIfAbsent(
                            name,
                            new Contexts.Context(
                                    target.url(),
                                    Credentials.NONE,
                                    session.options().namespace(),
                                    null));
            contexts.use(name);
            session.say("Using the context " + name + " from now on: " + target.url());
        }
        Contexts.Context old = contexts.require(name);
        Credentials files = target.credentials().withToken(null);
        contexts.all()
                .put(
                        name,
                        new Contexts.Context(
                                old.url(),
                                files.or(old.credentials()),
                                old.namespace(),
                                login.secret()));
        contexts.save();
        return name;
    }

    private static String nameFor(String url, Contexts contexts) {
        for (Map.Entry<String, Contexts.Context> known : contexts.all().entrySet()) {
            if (url.equals(known.getValue().url())) {
                return known.getKey();
            }
        }
        String host = ClientOptions.of(url).addresses().getFirst().host();
        String stem = Names.objectProblem(host) == null ? host : "cluster";
        String name = stem;
        for (int i = 2; contexts.all().containsKey(name); i++) {
            name = stem + "-" + i;
        }
        return name;
    }
}
