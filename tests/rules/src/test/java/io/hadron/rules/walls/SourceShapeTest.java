package io.hadron.rules.walls;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.rules.Project;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** What can only be seen in the source. */
class SourceShapeTest {

    private static final int MAX_LINES = 500;
    private static final int MAX_CLASSES = 60;
    private static final Pattern NODE_SOURCE =
            Pattern.compile("(core|control|server|storage)/src/main/");

    /** Tables of numbers on the wire only grow, and an enum cannot be split. */
    private static final List<String> TABLES =
            List.of("proto/ErrorCode.java", "proto/frame/Method.java");

    @Test
    void noFileIsTooLong() throws IOException {
        var sources = Project.sources();
        assertThat(sources).isNotEmpty();
        assertThat(tooLong(sources)).as("files of more than %s lines", MAX_LINES).isEmpty();
    }

    @Test
    void noPackageOfANodeIsTooLarge() throws IOException {
        Map<Path, Long> sizes =
                Project.sources().stream()
                        .map(Project.ROOT::relativize)
                        .filter(source -> NODE_SOURCE.matcher(source.toString()).lookingAt())
                        .filter(source -> !source.endsWith("package-info.java"))
                        .collect(Collectors.groupingBy(Path::getParent, Collectors.counting()));
        // It has only the plain records of the metadata.
        assertThat(sizes.remove(Path.of("core/src/main/java/io/hadron/core/model"))).isNotNull();
        assertThat(sizes)
                .allSatisfy((folder, classes) ->
                        assertThat(classes)
                                .as("classes in %s", folder)
                                .isLessThanOrEqualTo(MAX_CLASSES));
    }

    private static List<String> tooLong(List<Path> sources) throws IOException {
        var found = new ArrayList<String>();
        for (var source : sources) {
            try (var lines = Files.lines(source)) {
                var count = lines.count();
                if (count > MAX_LINES && TABLES.stream().noneMatch(source::endsWith)) {
                    found.add(source + ": " + count);
                }
            }
        }
        return found;
    }
}
