package io.hadron.cli.access;

import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Session;
import io.hadron.operations.access.AccessOperations;
import io.hadron.operations.access.CallerDetails;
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
                        self -> text(self, session.target().url()));
        return ExitCode.OK;
    }

    private static String text(CallerDetails self, String url) {
        String mode = self.mode();
        String head =
                """
                %s at %s
                  roles:   %s
                  expires: %s
                  mode:    %s
                """
                        .formatted(
                                self.caller(),
                                url,
                                AccessText.roles(self.roles()),
                                AccessText.time(self.expires()),
                                switch (mode) {
                                    case "open" ->
                                            "open, so a caller without a token may do everything";
                                    case "mixed" -> "mixed, so every caller may do everything";
                                    default -> mode;
                                });
        List<String> documents = self.documents();
        return documents.isEmpty() ? head : head + "\n" + String.join("---\n", documents);
    }
}
