package io.hadron.rules.released;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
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

    @Test
    void aRemovedAndAChangedNameAreSaid() {
        Facts promised = Facts.parse("# comment\na = 1\nb = 2\nc = x = y\n");
        Facts today = Facts.parse("a = 1\nb = 3\nd = 4\n");
        assertThat(today.broken(promised))
                .containsExactly("changed: b = 2, and is now 3", "removed: c = x = y");
    }
}
