package io.hadron.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.operations.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpHeaders;
import java.util.List;

/** An answer that a test has got. */
public record Reply(int status, HttpHeaders headers, String text) {
    public JsonNode json() {
        return parse(text);
    }

    /** Asserts the status 200, and returns the JSON. */
    public JsonNode ok() {
        assertThat(status).as(text).isEqualTo(200);
        return json();
    }

    /** Asserts the status and the form of an error, and returns the field {@code error}. */
    public JsonNode error(int expected) {
        assertThat(status).as(text).isEqualTo(expected);
        JsonNode error = json().path("error");
        assertThat(error.fieldNames())
                .toIterable()
                .contains("code", "message", "advice", "outcome", "problems");
        return error;
    }

    /** Returns a header; empty = none. */
    public String header(String name) {
        return headers.firstValue(name).orElse("");
    }

    public List<String> notes() {
        return Json.texts(parse(header("Hadron-Notes")));
    }

    static JsonNode parse(String text) {
        try {
            return Json.parse(text);
        } catch (IOException e) {
            throw new UncheckedIOException(text, e);
        }
    }
}
