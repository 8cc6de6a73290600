package io.hadron.operations.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.client.Event;
import io.hadron.operations.Json;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EventJsonTest {
    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    @Test
    void textAndJsonAndNothing() {
        assertThat(text(EventJson.parse("{\"value\":\"plain\"}").value())).isEqualTo("plain");
        assertThat(text(EventJson.parse("{\"value\":{\"a\":[1,2.50]}}").value()))
                .isEqualTo("{\"a\":[1,2.50]}");
        Event event =
                EventJson.parse("{\"key\":\"k\",\"value\":null,\"headers\":{\"h\":[\"1\",\"2\"]}}");
        assertThat(event.value()).isNull();
        assertThat(text(event.key())).isEqualTo("k");
        assertThat(event.headers())
                .extracting(header -> text(header.value()))
                .containsExactly("1", "2");
    }

    @Test
    void bytesComeBackFromBase64() {
        Event event =
                EventJson.parse(
                        "{\"stream\":\"a/b\",\"offset\":3,\"value\":\"//4=\",\"valueEncoding\":\"base64\"}");
        assertThat(event.value()).containsExactly(0xff, 0xfe);
    }

    private static String value(String line) {
        return text(EventJson.parse(line).value());
    }

    /**
     * Digits, spaces and repeated keys of JSON values may matter to their author, so they must not
     * change.
     */
    @Test
    void jsonKeepsItsBytes() {
        for (String json :
                new String[] {
                    "1.10",
                    "12345678901234567890",
                    "1e5",
                    "-0",
                    "true",
                    "{\"a\": 1, \"a\":2 }",
                    "[ ]"
                }) {
            assertThat(value("{\"value\" : " + json + " , \"key\":null}")).isEqualTo(json);
            assertThat(value("{\"value\":" + json + "}")).isEqualTo(json);
        }
        String large = "{\"a\":\"" + "ä".repeat(100_000) + "\"}";
        assertThat(value("{\"key\":\"ö\",\"value\":" + large + "}")).isEqualTo(large);
    }

    @Test
    void whatCouldNotBeEmbeddedComesBack() {
        assertThat(value("{\"value\":null,\"valueText\":\"null\"}")).isEqualTo("null");
        assertThat(value("{\"value\":\"a\",\"valueText\":\"\\\"a\\\"\"}")).isEqualTo("\"a\"");
        String changed = "{\"value\":{\"a\":2},\"valueText\":\"{\\n\\\"a\\\":1}\"}";
        assertThat(value(changed)).isEqualTo("{\"a\":2}");
    }

    @Test
    void escapesAreDecoded() {
        assertThat(
                        value(
                                "{\"value\":\"\\\"\\\\\\/\\b\\f\\n\\r\\t\\u0000\\u00E4\\u20ac\\ud83d\\ude00ö\\\\\"}"))
                .isEqualTo("\"\\/\b\f\n\r\t\0ä€😀ö\\");
    }

    @Test
    void aLargeValueKeepsItsTextUnlessItWasChanged() {
        String text = "[" + "1e1, \"a\",\n".repeat(30_000) + "\"z\"]";
        String embedded = "[" + "10,\"a\",".repeat(30_000);
        String line = "{\"valueText\":" + Json.quoted(text) + ",\"value\":" + embedded;
        assertThat(value(line + "\"z\"]}")).isEqualTo(text);
        assertThat(value(line + "\"y\"]}")).isEqualTo(embedded + "\"y\"]");
    }

    @Test
    void headersKeepTheirOrder() {
        Event event =
                EventJson.parse(
                        "{\"value\":1,\"headers\":{\"a\":[\"1\",null],\"b\":\"2\",\"b\":\"3\"},"
                                + "\"headerOrder\":[\"a\",\"b\",\"a\"]}");
        assertThat(event.headers())
                .extracting(header ->
                        header.key() + (header.value() == null ? "" : text(header.value())))
                .containsExactly("a1", "b2", "a", "b3");
    }

    @ParameterizedTest
    @CsvSource({
        "1517966773840, 1517966773840",
        "1517966773, 1517966773000",
        "1517966773.840, 1517966773840",
        "'\"2018-02-07T01:26:13.840Z\"', 1517966773840",
        "'\"2018-02-07 01:26\"', 1517966760000",
        "null, -1",
        // The timestamp of a record that hadron sub has written is exact.
        "'1517966773, \"offset\":3', 1517966773",
    })
    void timestampsAreKept(String text, long expected) {
        Event event = EventJson.parse("{\"value\":1,\"timestamp\":" + text + "}");
        assertThat(event.timestamp()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{\"vlue\":1} | Did you mean value?",
                "{\"customer\":1} | go into the field value",
                "{\"value\":1,\"timestamp\":-86400000} | is not a time",
                "{\"value\":1,\"timestamp\":\"1969-07-20\"} | before 1970",
                "{} | the field value is missing",
                "[1] | not a JSON object",
                "{\"value\":1} x | not JSON",
                "{\"value\":1} {} | there is text after the object",
                "{\"value\":1,\"value\":2} | the field value appears twice",
                "{\"value\":\"\\ud83d\"} | half a character",
                "{\"value\":1,\"headers\":[1]} | headers must be an object",
                "{\"value\":1,\"timestamp\":1517966773840000} | seconds or milliseconds",
                "{\"value\":1,\"timestamp\":\"now\"} | is not a time",
                "{\"value\":1,\"valueEncoding\":\"hex\"} | can only be base64",
                "{\"value\":\"!\",\"valueEncoding\":\"base64\"} | not Base64",
            })
    void oddLinesAreRefused(String line, String says) {
        assertThatThrownBy(() -> EventJson.parse(line))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(says);
    }

    @ParameterizedTest
    @CsvSource({"15m", "-15m"})
    void aDurationIsATimeAgo(String text) {
        long before = System.currentTimeMillis();
        Event event = EventJson.parse("{\"value\":1,\"timestamp\":\"" + text + "\"}");
        assertThat(event.timestamp() + 15 * 60_000).isBetween(before, System.currentTimeMillis());
    }

    @Test
    void aValueKeepsItsBytesAtEachPlaceOfTheParsersBuffer() {
        String value = "{\"ä€😀\" : [1.10, \"\\u00e4\"]}";
        for (int length = 3_940; length < 4_000; length++) {
            Event event =
                    EventJson.parse(
                            "{\"stream\":\"😀"
                                    + "€".repeat(length)
                                    + "\",\"value\": "
                                    + value
                                    + ",\"key\":-12}");
            assertThat(event.value()).asString(StandardCharsets.UTF_8).isEqualTo(value);
            assertThat(event.key()).asString(StandardCharsets.UTF_8).isEqualTo("-12");
        }
    }

    @Test
    void onlyANodeLimitsTheFieldsOfALine() {
        String large = "7".repeat(1_100_000);
        byte[] line =
                ("{\"value\":" + large + ",\"id\":" + large + "}").getBytes(StandardCharsets.UTF_8);
        assertThat(EventJson.parse(line).value()).hasSize(large.length());
        assertThatThrownBy(() -> EventJson.parseBounded(line, 0, line.length))
                .hasMessageContaining("id is longer");
    }

    @Test
    void anEditedTextLosesItsNeedlessEscapes() {
        assertThat(EventJson.parse("{\"value\":\"\\u00e4\",\"valueText\":\"1\"}").value())
                .asString(StandardCharsets.UTF_8)
                .isEqualTo("\"ä\"");
    }
}
