package io.hadron.cli.topic;

import io.hadron.operations.topic.Envelope;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that describe a message. */
final class MessageOptions {
    @Option(names = "--key", paramLabel = "KEY", description = "The key.")
    private @Nullable String key;

    @Option(
            names = {"-H", "--header"},
            paramLabel = "NAME=VALUE",
            description = "A header. May be repeated.")
    private Map<String, String> headers = new LinkedHashMap<>();

    @Option(names = "--type", paramLabel = "TYPE", description = "Send a CloudEvent of this type.")
    private @Nullable String type;

    Envelope envelope() {
        return new Envelope(key, headers, type);
    }
}
