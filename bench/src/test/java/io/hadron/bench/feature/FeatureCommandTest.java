package io.hadron.bench.feature;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class FeatureCommandTest {
    @Test
    void standardOutputHoldsOnlyTheJson() {
        FeatureCommand command = new IdsCommand();
        new CommandLine(command)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .parseArgs("-o", "json", "--rounds", "3");
        List<List<Double>> rates = List.of(List.of(30.0, 10.0, 20.0), List.of(5.0, 9.0, 1.0));
        PrintStream out = System.out;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        try {
            System.setOut(new PrintStream(printed, true, UTF_8));
            command.print(List.of("standard", "text"), rates);
        } finally {
            System.setOut(out);
        }
        assertThat(printed.toString(UTF_8))
                .isEqualToIgnoringWhitespace(
                        """
                        {"variants": [
                          {"variant": "standard", "recordsPerSecond": 20.0, "min": 10.0, "max": 30.0, "relative": 1.0},
                          {"variant": "text", "recordsPerSecond": 5.0, "min": 1.0, "max": 9.0, "relative": 0.25}]}
                        """);
    }
}
