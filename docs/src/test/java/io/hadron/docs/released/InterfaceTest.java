package io.hadron.docs.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.proto.ErrorCode;
import io.hadron.proto.frame.Method;
import io.hadron.proto.wire.peer.NodeMessage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Scripts, configurations, dashboards and nodes of released versions go on working. New names are
 * free; {@code -Dhadron.rewrite=true} adds them to the promise at a release, and removes none.
 */
class InterfaceTest {
    private static final Path PROMISE = Path.of("released", "interface.txt");
    private static final String ADVICE =
            "Released versions have this, and scripts, configurations, dashboards or older nodes rely on it."
                    + " Bring it back as it was, and put the new beside it under a new name or number:"
                    + " see docs/guide/compatibility.md";

    @TempDir private Path folder;

    private Facts today() throws Exception {
        Facts today = new Facts();
        today.addAll(CommandFacts.all());
        today.addAll(DocumentFacts.all());
        today.addAll(SettingFacts.all());
        today.addAll(NumberFacts.all());
        today.addAll(ClientFacts.all());
        today.addAll(OutputFacts.all(folder));
        return today;
    }

    @Test
    void whatWasReleasedIsKept() throws Exception {
        Facts today = today();
        String promise = Files.exists(PROMISE) ? Files.readString(PROMISE) : "";
        Facts promised = Facts.parse(promise);
        assertThat(today.broken(promised)).as(ADVICE).isEmpty();
        if (Boolean.getBoolean("hadron.rewrite")) {
            promised.addAll(today);
            String comments =
                    String.join(
                            "\n", promise.lines().filter(line -> line.startsWith("#")).toList());
            Files.writeString(PROMISE, comments + "\n" + promised.text());
        }
        assertThat(promised.all()).hasSizeGreaterThan(1_000);
    }

    /** Others have taken these numbers for what they build. */
    @Test
    void reservedNumbersAreFree() {
        assertThat(IntStream.rangeClosed(32, 41))
                .as("entry types of the consumer log")
                .noneMatch(NumberFacts::isConsumerEntry);
        List<Integer> methods = List.of(43, 44, 45, 46, 47, 48, 60, 61);
        assertThat(Arrays.stream(Method.values()).map(Method::number))
                .as("methods of clients")
                .doesNotContainAnyElementsOf(methods);
        assertThat(IntStream.rangeClosed(11, 14))
                .as("fields of NodeMessage")
                .allMatch(field -> NodeMessage.getDescriptor().findFieldByNumber(field) == null);
        assertThat(Arrays.stream(ErrorCode.values()).mapToInt(ErrorCode::number))
                .as("error codes")
                .noneMatch(code -> code >= 600 && code < 900);
    }

    @Test
    void aRemovedAndAChangedNameAreSaid() {
        Facts promised = Facts.parse("# comment\na = 1\nb = 2\nc = x = y\n");
        Facts today = Facts.parse("a = 1\nb = 3\nd = 4\n");
        assertThat(today.broken(promised))
                .containsExactly("changed: b = 2, and is now 3", "removed: c = x = y");
    }
}
