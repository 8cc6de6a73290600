package io.hadron.cli.access;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Session;
import io.hadron.operations.Json;
import io.hadron.operations.access.AccessOperations;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code hadron whoami}. */
@Command(
        name = "whoami",
        description = "Show your name, roles and rights, and when your access expires.")
public final class WhoAmICommand extends CliCommand {
    @Override
    protected int run(Session session) {
        session.output()
                .object(
                        AccessOperations.whoAmI(session),
                        node -> text(node, session.target().url()));
        return ExitCode.OK;
    }

    private static String text(ObjectNode node, String url) {
        String mode = node.path("mode").asText();
        String head =
                """
                %s at %s
                  roles:   %s
                  expires: %s
                  mode:    %s
                """
                        .formatted(
                                node.path("caller").asText(),
                                url,
                                AccessText.roles(node),
                                node.path("expires").asText("never"),
                                mode.equals("required")
                                        ? mode
                                        : mode + ", so every caller may do everything");
        List<String> documents = Json.texts(node.path("documents"));
        return documents.isEmpty() ? head : head + "\n" + String.join("---\n", documents);
    }
}
