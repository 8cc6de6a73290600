package io.hadron.core.model;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonSyntaxTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                " [ ]\n",
                "{\"a\": [0, -1.5e+3, true, false, null, {\"\": \"\\u00e9\\n\\\"é\"}]}"
            })
    void anObjectOrAnArrayIsEmbedded(String text) {
        assertThat(new JsonText().putValue("v", text)).hasToString("{\"v\":" + text + "}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "1",
                "\"a\"",
                "{",
                "[1,]",
                "[,1]",
                "[1 2]",
                "[01]",
                "[1.]",
                "[+1]",
                "[-]",
                "[NaN]",
                "[truex]",
                "{\"a\"}",
                "{\"a\":}",
                "{a:1}",
                "{\"a\":1,}",
                "[\"\\x\"]",
                "[\"\\u12\"]",
                "[\"\\",
                "[\"a\tb\"]",
                "[\"a]",
                "[1}",
                "{},\"state\":{}"
            })
    void otherTextIsQuoted(String text) {
        assertThat(new JsonText().putValue("v", text))
                .hasToString(new JsonText().put("v", text).toString());
    }

    @Test
    void deepNestingDoesNotExhaustTheStack() {
        assertThat(JsonSyntax.isContainer("[".repeat(200) + "]".repeat(200))).isTrue();
        assertThat(JsonSyntax.isContainer("[".repeat(100_000) + "]".repeat(100_000))).isFalse();
    }
}
