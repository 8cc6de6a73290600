package io.hadron.operations;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class JsonTest {
    enum Cause {
        NO_WORKER;

        @Override
        public String toString() {
            return Json.word(this);
        }
    }

    record Part(@Nullable Long lag, @Absent @Nullable Boolean paused) {}

    record Whole(
            @JsonProperty("default") String first,
            @JsonUnwrapped @Nullable Part part,
            @Absent boolean cut,
            @JsonIgnore String secret) {
        public boolean isEmpty() {
            return first.isEmpty();
        }
    }

    record Values(Cause cause, Instant at, List<Double> rates, Map<Cause, JsonNode> raw) {}

    record Body(
            @Nullable String user, @Nullable String password, boolean on, @Nullable Boolean off) {}

    private static void assertWritten(Object value, String json) {
        assertThat(Json.compact(value)).isEqualTo(json.replace('\'', '"'));
        assertThat(Json.pretty(value)).isEqualTo(Json.tree(value).toPrettyString());
    }

    @Test
    void onlyComponentsAreWrittenInTheirOrder() {
        assertWritten(
                new Whole("a", new Part(1L, false), true, "s"),
                "{'default':'a','lag':1,'paused':false,'cut':true}");
    }

    @Test
    void absentIsNotNull() {
        assertWritten(new Whole("", new Part(null, null), false, "s"), "{'default':'','lag':null}");
        assertWritten(new Whole("", null, false, "s"), "{'default':''}");
    }

    @Test
    void valuesKeepTheirSpelling() {
        assertWritten(
                new Values(
                        Cause.NO_WORKER,
                        Instant.EPOCH,
                        LazyJson.list(2, i -> i == 0 ? null : 1e10),
                        Map.of(Cause.NO_WORKER, Json.raw("1.10"))),
                "{'cause':'no-worker','at':'1970-01-01T00:00:00Z','rates':[null,1.0E10],'raw':{'no-worker':1.10}}");
    }

    @Test
    void aFieldOfAnotherTypeIsReadAsMissing() {
        ObjectNode sent =
                Json.object().put("user", "ann").put("password", 1).put("new", 1).put("on", true);
        assertThat(Json.read(sent, Body.class)).isEqualTo(new Body("ann", null, true, null));
        assertThat(Json.read(Json.array(), Body.class))
                .isEqualTo(new Body(null, null, false, null));
    }
}
