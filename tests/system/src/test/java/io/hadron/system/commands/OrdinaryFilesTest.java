package io.hadron.system.commands;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.cli.CliRun;
import io.hadron.cli.session.ExitCode;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code pub} reads files as people save them. */
class OrdinaryFilesTest {
    private static final TestNode NODE = TestNode.shared();

    private static final String[] ROWS = {
        "{\"id\":\"1\",\"name\":\"Ann\"}", "{\"id\":\"2\",\"name\":\"Bo\"}"
    };

    private final String stream = NODE.namespace() + "/rows";

    private CliRun pub(String text, String options) {
        return CliRun.at(NODE.url())
                .input(text.replace('\'', '"').getBytes(UTF_8))
                .run(("pub " + stream + " --create " + options).strip().split(" "));
    }

    private List<String> values() {
        return NODE.run("peek", stream, "--values").out().lines().toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'id':'1','name':'Ann'}\r{'id':'2','name':'Bo'}\r",
                "[\n{'id':'1','name':'Ann'},\n{'id':'2','name':'Bo'}\n]\n",
                "[{\r\n  'id':'1',\r\n  'name':'Ann'\r\n}, {\r\n  'id':'2','name':'Bo'}]",
                "{\n\t'id':'1','name':'Ann'\n}\n{\n\t'id':'2','name':'Bo'\n}\n"
            })
    void jsonIsCutAtItsValues(String text) {
        assertThat(pub(text, "").code()).isZero();
        assertThat(values()).containsExactly(ROWS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--json", "--key-field id"})
    void anArrayOnOneLineIsSplitOnRequest(String options) {
        pub("[" + String.join(", ", ROWS) + "]", options);
        assertThat(values()).containsExactly(ROWS);
    }

    @Test
    void linesThatResembleJsonStayLines() {
        assertThat(pub("[{'a':1}]\n", "").err()).contains("one record", "--json");
        assertThat(pub("[12:00] up\n{ down\n", "").err()).doesNotContain("JSON");
        assertThat(values()).containsExactly("[{\"a\":1}]", "[12:00] up", "{ down");
    }

    @Test
    void aFlawInAnArrayIsNamed() {
        CliRun run = pub("[\n {'id': 1},\n {'id': NaN}\n]\n", "--atomic");
        assertThat(run.err()).contains("value 2, up to line 3: not JSON");
        assertThat(pub("[ok]\n", "").code()).isZero();
        assertThat(values()).containsExactly("[ok]");
    }

    @Test
    void anArrayThatIsCutOffFails() {
        CliRun run = pub("[\n" + ROWS[0] + ",\n{'id':", "--atomic");
        assertThat(run.code()).isEqualTo(ExitCode.FAILED);
        assertThat(run.err()).contains("value 2", "cut off");
        assertThat(values()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Customers\n",
                "Customers, as of May\n\n",
                "Customers,\nExported:,\n,\n",
                "# exported, at noon\n"
            })
    void aTitleIsLeftOutWithANote(String title) {
        assertThat(pub(title + "id,name\n1,Ann\n2,Bo\n", "--csv").err())
                .contains("is taken as the header");
        assertThat(values()).containsExactly(ROWS);
    }

    @Test
    void aFirstRowIsNotTakenForAHeader() {
        assertThat(pub("1,Ann\n2,Bo\n", "--csv").err()).contains("looks like a row", "--columns");
        assertThat(values()).isEmpty();
        pub("1,Ann\n2,Bo\n", "--csv --columns id,name");
        assertThat(values()).containsExactly(ROWS);
    }

    @Test
    void yearsMayNameColumns() {
        assertThat(pub("2025,2026\n7,8\n", "--csv").err()).doesNotContain("header");
        assertThat(values()).containsExactly("{\"2025\":\"7\",\"2026\":\"8\"}");
    }
}
