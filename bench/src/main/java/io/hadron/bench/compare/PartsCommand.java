package io.hadron.bench.compare;

import io.hadron.bench.output.FormOption;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/**
 * A command that measures its parts in a temporary directory, and holds the figures against bars.
 */
abstract class PartsCommand implements Callable<Integer> {
    @Mixin FormOption output = new FormOption();

    @Spec CommandSpec spec = CommandSpec.create();

    interface Parts {
        void measure(Path work, Findings findings) throws IOException;
    }

    /** Returns the exit code. */
    final int judge(@Nullable Path workDir, Parts parts) throws IOException {
        Path work = Directories.temporary(workDir, spec.name());
        Findings findings = new Findings(output.text());
        try {
            parts.measure(work, findings);
        } finally {
            Directories.delete(work);
        }
        return findings.finish(output);
    }
}
