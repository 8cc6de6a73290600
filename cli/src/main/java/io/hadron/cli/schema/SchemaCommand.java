package io.hadron.cli.schema;

import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Session;
import io.hadron.ddl.DocumentSchema;
import io.hadron.operations.DocumentViews;
import io.hadron.operations.Json;
import picocli.CommandLine.Command;

@Command(
        name = "schema",
        description = {
            "Print the JSON Schema of documents, for editors.",
            "hadron schema > hadron.schema.json"
        })
public final class SchemaCommand extends CliCommand {
    @Override
    protected int run(Session session) {
        session.output()
                .object(
                        DocumentViews.json(DocumentSchema.forEditors()),
                        schema -> Json.pretty(schema) + "\n");
        return ExitCode.OK;
    }
}
