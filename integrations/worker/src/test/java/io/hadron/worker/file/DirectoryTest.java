package io.hadron.worker.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.plugin.Fatal;
import io.hadron.plugin.Split;
import io.hadron.plugin.Start;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryTest {

    @TempDir Path top;
    private Path in;
    private Reading reading;

    @BeforeEach
    void folders() throws IOException {
        in = Files.createDirectories(top.resolve("files/in"));
        reading = new Reading(in.getParent());
    }

    private void write(String path, Instant modified) throws IOException {
        Path file = FileNames.resolve(in, path);
        Files.createDirectories(file.getParent());
        Files.setLastModifiedTime(Files.writeString(file, "x\n"), FileTime.from(modified));
    }

    private List<String> matching(String glob) throws Exception {
        reading.config.put("match", glob);
        return reading.paths();
    }

    @Test
    void filesWithEqualOldOrFutureTimesAreListed() throws Exception {
        reading.config.put("settle", "1h");
        write("a", Instant.EPOCH);
        write("b", Instant.EPOCH);
        write("c", Instant.now().plus(Duration.ofDays(3)));
        write("d", Instant.now());
        assertThat(reading.paths()).containsExactly("a", "b", "c");
        reading.config.put("maxAge", "7d");
        assertThat(reading.paths()).isEmpty();
        assertThat(reading.report)
                .isEqualTo(
                        "files left out: 1 dated in the future, 2 older than maxAge, 1 still changing");
        reading.job = true;
        assertThat(reading.paths()).containsExactly("d");
    }

    @Test
    void aResetToATimeLeavesOlderFilesOut() throws Exception {
        write("a", Instant.ofEpochSecond(9));
        write("b", Instant.ofEpochSecond(10));
        reading.start = new Start(Start.Kind.TIME, Instant.ofEpochSecond(10));
        assertThat(reading.paths()).containsExactly("b");
    }

    @Test
    void patternsMatchNamesOrPaths() throws Exception {
        for (String path : List.of(".a.txt", "a.txt", "b.csv", "x/c.txt", "x/y/d+.txt")) {
            write(path, Instant.EPOCH);
        }
        assertThat(matching("*.txt")).containsExactly("a.txt", "x/c.txt", "x/y/d+.txt");
        assertThat(reading.report).isEqualTo("files left out: 1 hidden, 1 not matching");
        assertThat(matching("x/*")).containsExactly("x/c.txt");
        assertThat(matching("**/[!c].{txt,csv}")).containsExactly("a.txt", "b.csv");
        assertThat(matching("?+.txt")).containsExactly("x/y/d+.txt");
        assertThat(matching(".*")).containsExactly(".a.txt");
        assertThatThrownBy(() -> matching("{a")).isInstanceOf(Fatal.class);
    }

    @Test
    void namesAreUtf8InEveryLocale() throws Exception {
        write("Größe 100%/売上?.txt", Instant.EPOCH);
        assertThat(reading.read(reading.list().getFirst())).containsExactly("Größe 100%/売上?.txt=x");
    }

    @Test
    void aPathMayNameOneFile() throws Exception {
        write("a", Instant.EPOCH);
        reading.config.putAll(Map.of("path", "in/a", "after", "delete"));
        assertThat(reading.read(reading.list().getFirst())).containsExactly("a=x");
        assertThat(reading.permits).isEqualTo(1);
        assertThat(in).isEmptyDirectory();
    }

    @Test
    void pathsAndLinksThatLeaveTheFolderAreFatalWithTheirName() throws Exception {
        Files.createSymbolicLink(in.resolve("file"), Files.writeString(top.resolve("secret"), "s"));
        Files.createSymbolicLink(in.resolve("folder"), top);
        Files.createSymbolicLink(in.resolve("loop"), in);
        Files.createSymbolicLink(
                in.resolve("near"), Files.writeString(in.resolveSibling("shared"), "ok"));
        assertThat(reading.paths()).containsExactly("file", "folder/", "near");
        List<Split> splits = reading.list();
        assertThatThrownBy(() -> reading.read(splits.get(0)))
                .isInstanceOf(Fatal.class)
                .hasMessageStartingWith("file leads outside");
        assertThatThrownBy(() -> reading.read(splits.get(1)))
                .isInstanceOf(Fatal.class)
                .hasMessageStartingWith("folder/ leads outside");
        assertThat(reading.read(splits.get(2))).containsExactly("near=ok");
        for (String path : List.of("..", "in/../../x", top.toString(), "in/folder")) {
            reading.config.put("path", path);
            assertThatThrownBy(reading::list)
                    .isInstanceOf(Fatal.class)
                    .hasMessageStartingWith(path + " leads outside");
        }
    }

    @Test
    void aMissingFileIsFatalAndAMissingDirectoryOnlyForJobs() throws Exception {
        write("a", Instant.EPOCH);
        Split split = reading.list().getFirst();
        Files.delete(in.resolve("a"));
        assertThatThrownBy(() -> reading.read(split))
                .isInstanceOf(Fatal.class)
                .hasMessageContaining("spec.workers");
        Files.delete(in);
        assertThatThrownBy(() -> reading.read(split)).isInstanceOf(IOException.class);
        assertThatThrownBy(reading::list)
                .isInstanceOf(IOException.class)
                .hasMessageContaining("directory in does not exist");
        reading.job = true;
        assertThatThrownBy(reading::list).isInstanceOf(Fatal.class);
    }

    @Test
    void aLinkDoesNotRepeatAFileThatIsReadAnyway() throws Exception {
        write("day/a.log", Instant.EPOCH);
        write("..data/b", Instant.EPOCH);
        Files.createSymbolicLink(in.resolve("latest"), in.resolve("day"));
        Files.createSymbolicLink(in.resolve("current"), in.resolve("day/a.log"));
        Files.createSymbolicLink(in.resolve("b"), in.resolve("..data/b"));
        assertThat(matching("*")).containsExactly("b", "day/a.log");
        assertThat(matching("current")).containsExactly("current");
    }

    @Test
    void aFileSettlesAlsoIfTheClockOfItsServerIsAhead() throws Exception {
        reading.config.put("settle", "2s");
        write("a", Instant.now().plusSeconds(280));
        assertThat(reading.paths()).isEmpty();
    }
}
