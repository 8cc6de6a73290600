package io.hadron.rules;

import static io.hadron.rules.Project.ROOT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Finds a library without a licence text before the packaging does. */
class LicensesTest {
    private static final Path LIB = ROOT.resolve("cli/target/dist/lib");
    private static final Path TEXTS = ROOT.resolve("packaging/licenses");
    private static final Path CLIENT_TEXTS =
            ROOT.resolve("client-java/src/main/resources/META-INF/licenses");

    /** Texts that the packaging takes from the jar or from the system. */
    private static final List<String> FOUND_ELSEWHERE = List.of("own", "LGPL-2.1");

    @Test
    void everyJarOfTheDistributionHasAnEntry() throws IOException {
        assumeTrue(Files.isDirectory(LIB), "the distribution is not built");
        var listed = entries().stream().map(entry -> entry.getFirst() + ".jar").toList();
        try (var files = Files.list(LIB)) {
            assertThat(files.map(file -> file.getFileName().toString()))
                    .filteredOn(name -> name.endsWith(".jar") && !name.startsWith("hadron-"))
                    .as("every jar needs a line in packaging/licenses/jars.list")
                    .isNotEmpty()
                    .isSubsetOf(listed);
        }
    }

    @Test
    void everyEntryNamesTextsThatExist() throws IOException {
        for (var entry : entries()) {
            assertThat(entry).as("name | licence | texts | source").hasSize(4);
            for (var text : entry.get(2).split(" ", -1)) {
                assertThat(
                                FOUND_ELSEWHERE.contains(text)
                                        || Files.exists(TEXTS.resolve(text + ".txt"))
                                        || Files.exists(CLIENT_TEXTS.resolve(text + ".txt")))
                        .as("the text %s of %s exists", text, entry.getFirst())
                        .isTrue();
            }
        }
    }

    private static List<List<String>> entries() throws IOException {
        return Files.readAllLines(TEXTS.resolve("jars.list")).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> List.of(line.split(" \\| ", -1)))
                .toList();
    }
}
