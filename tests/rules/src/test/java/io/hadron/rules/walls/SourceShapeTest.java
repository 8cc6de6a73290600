package io.hadron.rules.walls;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.rules.Project;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What can only be seen in the source. */
class SourceShapeTest {

    private static final int MAX_LINES = 500;

    /** Tables of numbers on the wire only grow, and an enum cannot be split. */
    private static final List<String> TABLES =
            List.of("proto/ErrorCode.java", "proto/frame/Method.java");

    @Test
    void noFileIsTooLong() throws IOException {
        var sources = Project.sources();
        assertThat(sources).isNotEmpty();
        assertThat(tooLong(sources)).as("files of more than %s lines", MAX_LINES).isEmpty();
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
