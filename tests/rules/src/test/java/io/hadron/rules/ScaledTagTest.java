package io.hadron.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The continuous build repeats only the tagged classes after the quick lane, at full size. */
class ScaledTagTest {
    private static final Pattern RUNS_AT_FULL_SIZE =
            Pattern.compile("(?m)^@Tag\\(\"(scaled|slow|campaign)\"\\)");

    @Test
    void aClassWithFewerSeedsInTheQuickLaneHasTheTagScaled() throws IOException {
        String flags =
                Files.readAllLines(Project.ROOT.resolve("pom.xml")).stream()
                        .filter(line -> line.contains("<test.jvm.quick>"))
                        .collect(Collectors.joining());
        String sizes =
                Pattern.compile("-D([\\w.]+)=\\d")
                        .matcher(flags)
                        .results()
                        .map(property -> '"' + property.group(1) + '"')
                        .collect(Collectors.joining("|", "Lanes\\.seeds\\(|", ""));
        List<Path> scaled = new ArrayList<>();
        List<Path> untagged = new ArrayList<>();
        for (Path source : Project.sources()) {
            String text = Files.readString(source);
            if (source.toString().contains("/src/test/")
                    && Pattern.compile(sizes).matcher(text).find()) {
                (RUNS_AT_FULL_SIZE.matcher(text).find() ? scaled : untagged).add(source);
            }
        }
        assertThat(scaled).anyMatch(source -> source.endsWith("ClusterRandomTest.java"));
        assertThat(untagged).as("add @Tag(\"scaled\") to the class").isEmpty();
    }
}
