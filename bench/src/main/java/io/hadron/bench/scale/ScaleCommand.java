package io.hadron.bench.scale;

import io.hadron.bench.compare.Findings;
import io.hadron.bench.output.FormOption;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The command {@code hadron bench scale}. */
@Command(
        name = "scale",
        mixinStandardHelpOptions = true,
        description = {
            "Runs the metadata machine, leader choice and rebalancer of a large cluster in one process.",
            "Starts no node. Exits with 0 if each loss is decided correctly, and within five seconds."
        })
public final class ScaleCommand implements Callable<Integer> {
    @Spec @Nullable CommandSpec spec;
    @Mixin Sizes sizes = new Sizes();
    @Mixin FormOption output = new FormOption();

    @Override
    public Integer call() throws Exception {
        try {
            sizes.check();
        } catch (IllegalArgumentException e) {
            throw new ParameterException(
                    Objects.requireNonNull(spec).commandLine(), e.getMessage(), e);
        }
        System.err.println(
                "placing " + sizes.partitions + " partitions on " + sizes.nodes + " nodes");
        Findings findings = new Findings(output.text());
        new ScaleRun(sizes, findings).play();
        return findings.finish(output);
    }
}
