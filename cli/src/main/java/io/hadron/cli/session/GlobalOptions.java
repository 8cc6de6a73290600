package io.hadron.cli.session;

import io.hadron.cli.output.Format;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The options of all commands; null = not given. */
public record GlobalOptions(
        @Nullable Format format,
        @Nullable String url,
        Credentials credentials,
        @Nullable String context,
        @Nullable String namespace,
        @Nullable Duration timeout) {
    /** The root command, which has these options. */
    public interface Source {
        GlobalOptions globalOptions();

        Env env();
    }
}
