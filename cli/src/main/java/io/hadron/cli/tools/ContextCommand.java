package io.hadron.cli.tools;

import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.Contexts;
import io.hadron.cli.session.Credentials;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Session;
import io.hadron.cli.session.Target;
import io.hadron.cli.table.Column;
import io.hadron.cli.table.Table;
import io.hadron.client.ClientOptions;
import io.hadron.client.HadronException;
import io.hadron.core.model.Names;
import io.hadron.operations.FailureKind;
import io.hadron.operations.ObjectNames;
import io.hadron.operations.OperationFailure;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Commands on named clusters. */
@Command(
        name = "context",
        description = "Manage named clusters, stored in ~/.config/hadron/contexts.json.",
        subcommands = {
            ContextCommand.ListContexts.class,
            ContextCommand.Use.class,
            ContextCommand.SetContext.class,
            ContextCommand.DeleteContext.class
        })
public final class ContextCommand {
    private record Row(
            String name,
            boolean current,
            @Nullable String url,
            @Nullable String namespace,
            boolean hasToken) {}

    @Command(name = "list", aliases = "ls", description = "List contexts; * marks the current one.")
    static final class ListContexts extends CliCommand {
        private static final Table<Row> TABLE =
                new Table<>(
                        new Column<>("", row -> row.current() ? "*" : "", false),
                        Column.text("NAME", Row::name),
                        Column.text("URL", Row::url),
                        Column.text("NAMESPACE", Row::namespace),
                        Column.flag("TOKEN", Row::hasToken));

        @Override
        protected int run(Session session) {
            Contexts contexts = Contexts.load(session.env());
            List<Row> rows = new ArrayList<>();
            contexts.all()
                    .forEach((name, context) ->
                            rows.add(
                                    new Row(
                                            name,
                                            name.equals(contexts.current()),
                                            context.url(),
                                            context.namespace(),
                                            context.presented().hasToken())));
            session.output().rows(rows, TABLE);
            return ExitCode.OK;
        }
    }

    @Command(name = "use", description = "Use this cluster from now on.")
    static final class Use extends CliCommand {
        @Parameters(index = "0", paramLabel = "NAME", description = "The context.")
        private String name = "";

        @Override
        protected int run(Session session) throws IOException {
            Contexts contexts = Contexts.load(session.env());
            Contexts.Context context = contexts.require(name);
            contexts.use(name);
            contexts.save();
            session.say("Using " + name + (context.url() == null ? "" : ": " + context.url()));
            return ExitCode.OK;
        }
    }

    @Command(
            name = "set",
            description = {
                "Create or change a context from --url, --namespace, and the options for tokens and TLS. The first context"
                        + " becomes the current one.",
                "hadron context set prod --url hadron://a:7400,b:7400 --namespace shop"
            })
    static final class SetContext extends CliCommand {
        @Parameters(index = "0", paramLabel = "NAME", description = "The context.")
        private String name = "";

        @Override
        protected int run(Session session) throws IOException {
            ObjectNames.check("context", name, Names.objectProblem(name));
            String url = session.options().url();
            Credentials given = session.options().credentials();
            String namespace = session.options().namespace();
            Contexts contexts = Contexts.load(session.env());
            Contexts.Context before = contexts.all().get(name);
            if (before == null && url == null) {
                throw OperationFailure.usage(
                        "a new context needs a url",
                        "hadron context set " + name + " --url hadron://HOST:7400");
            }
            checkUrl(url);
            if (namespace != null) {
                ObjectNames.check("namespace", namespace, Names.namespaceProblem(namespace));
            }
            Contexts.Context old = before == null ? Contexts.Context.EMPTY : before;
            String oldUrl = Objects.requireNonNullElse(old.url(), Target.DEFAULT_URL);
            given.requireFit(url == null ? oldUrl : url);
            boolean keepsLogin = !given.hasToken() && (url == null || Target.isWithin(url, oldUrl));
            contexts.all()
                    .put(
                            name,
                            new Contexts.Context(
                                    url == null ? old.url() : url,
                                    given.or(old.credentials()).checked(),
                                    namespace == null ? old.namespace() : namespace,
                                    keepsLogin ? old.login() : null));
            if (contexts.current() == null) {
                contexts.use(name);
            }
            contexts.save();
            if (old.login() != null && !keepsLogin) {
                session.say("Its session is forgotten; hadron login starts another.");
            }
            if (!given.hasToken()
                    && old.credentials().hasToken()
                    && url != null
                    && !url.equals(old.url())) {
                session.say(
                        "Its token is kept, and goes to "
                                + url
                                + " from now on; --token sets another.");
            }
            session.say("Context " + name + " is set; hadron context use " + name + " selects it.");
            return ExitCode.OK;
        }

        private static void checkUrl(@Nullable String url) {
            try {
                if (url != null) {
                    ClientOptions.of(url);
                }
            } catch (HadronException.Invalid e) {
                throw new OperationFailure(
                        FailureKind.USAGE, e.fault().message(), "correct --url and try again", e);
            }
        }
    }

    @Command(name = "delete", aliases = "rm", description = "Delete a context.")
    static final class DeleteContext extends CliCommand {
        @Parameters(index = "0", paramLabel = "NAME", description = "The context.")
        private String name = "";

        @Override
        protected int run(Session session) throws IOException {
            Contexts contexts = Contexts.load(session.env());
            contexts.require(name);
            contexts.all().remove(name);
            if (name.equals(contexts.current())) {
                contexts.use(null);
            }
            contexts.save();
            session.say("Context " + name + " is deleted.");
            return ExitCode.OK;
        }
    }
}
