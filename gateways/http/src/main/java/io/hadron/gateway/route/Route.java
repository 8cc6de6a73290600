package io.hadron.gateway.route;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One row of the table from which the router and the OpenAPI document are made.
 *
 * @param path the part after {@link #PREFIX}, with variables in braces
 * @param commands the commands that the route stands for, such as {@code group list}
 * @param bodies descriptions of the request's body, by media type
 * @param bodyType null unless the route takes JSON
 * @param answerTypes the forms of its JSON; empty = it answers none
 * @param otherAnswers media types of answers besides JSON
 * @param answerHeaders descriptions by name
 */
public record Route(
        String method,
        String path,
        String summary,
        List<String> commands,
        List<Param<?>> params,
        Map<String, String> bodies,
        @Nullable JsonType bodyType,
        int maxBodyBytes,
        List<JsonType> answerTypes,
        List<String> otherAnswers,
        Map<String, String> answerHeaders,
        Set<Trait> traits,
        Answering<?> handler) {

    public static final String PREFIX = "/api/v1";
    public static final int MAX_BODY_BYTES = 8 << 20;

    /** Departures from the usual handling. {@link Builder} describes them. */
    public enum Trait {
        ANONYMOUS,
        CROSS_SITE,
        ANY_PARAMS,
        LISTING
    }

    /** Runs on a virtual thread, and may block. */
    public interface Answering<T> {
        HttpAnswer<? extends T> answer(Request request) throws Exception;
    }

    public static Builder get(String path, String summary) {
        return new Builder("GET", path, summary);
    }

    public static Builder post(String path, String summary) {
        return new Builder("POST", path, summary);
    }

    public static Builder put(String path, String summary) {
        return new Builder("PUT", path, summary);
    }

    public static Builder delete(String path, String summary) {
        return new Builder("DELETE", path, summary);
    }

    public boolean is(Trait trait) {
        return traits.contains(trait);
    }

    public List<String> segments() {
        return List.of(path.substring(1).split("/", -1));
    }

    public List<String> variables() {
        return segments().stream()
                .filter(Route::isVariable)
                .map(segment -> segment.substring(1, segment.length() - 1))
                .toList();
    }

    static boolean isVariable(String segment) {
        return segment.startsWith("{");
    }

    boolean isReading() {
        return method.equals("GET");
    }

    /** Finds one of the route's own parameters, or one that all routes take. */
    Optional<Param<?>> param(String name) {
        return Stream.<Param<?>>concat(params.stream(), Stream.of(Param.TIMEOUT, Param.OUTPUT))
                .filter(param -> param.name().equals(name))
                .findFirst();
    }

    @Override
    public String toString() {
        return method + " " + path;
    }

    /** Collects the parts of a route. */
    public static final class Builder {
        private final String method;
        private final String path;
        private final String summary;
        private final List<String> commands = new ArrayList<>();
        private final List<Param<?>> params = new ArrayList<>();
        private final Map<String, String> bodies = new LinkedHashMap<>();
        private final List<String> otherAnswers = new ArrayList<>();
        private final Map<String, String> answerHeaders = new LinkedHashMap<>();
        private final Set<Trait> traits = new HashSet<>();
        private @Nullable JsonType bodyType;
        private int maxBodyBytes = MAX_BODY_BYTES;

        private Builder(String method, String path, String summary) {
            this.method = method;
            this.path = path;
            this.summary = summary;
        }

        public Builder command(String... names) {
            Collections.addAll(commands, names);
            return this;
        }

        public Builder params(Param<?>... more) {
            Collections.addAll(params, more);
            return this;
        }

        /** Allows a body. Its type is not enforced, because curl labels every body as a form. */
        public Builder body(String mediaType, String description) {
            bodies.put(mediaType, description);
            return this;
        }

        /** Takes JSON of this form. */
        public Builder body(Class<?> type, String description) {
            return jsonBody(JsonType.of(type, false), description);
        }

        public Builder listBody(Class<?> item, String description) {
            return jsonBody(JsonType.of(item, true), description);
        }

        /** Takes the spec of a kind of document, as JSON. */
        public Builder specBody(String kind, String description) {
            return jsonBody(new JsonType(JsonNode.class, kind + "Spec", false), description);
        }

        private Builder jsonBody(JsonType type, String description) {
            bodyType = type;
            return body("application/json", description);
        }

        public Builder maxBody(int bytes) {
            maxBodyBytes = bytes;
            return this;
        }

        public Builder alsoAnswers(String mediaType) {
            otherAnswers.add(mediaType);
            return this;
        }

        public Builder answerHeader(String name, String description) {
            answerHeaders.put(name, description);
            return this;
        }

        /** Authenticates only if the handler asks for the caller. */
        public Builder anonymous() {
            return with(Trait.ANONYMOUS);
        }

        /** Lets other sites send a browser here. */
        public Builder crossSite() {
            return with(Trait.CROSS_SITE);
        }

        /** Ignores unknown parameters. */
        public Builder anyParams() {
            return with(Trait.ANY_PARAMS);
        }

        /**
         * Marks a handler whose memory grows with the cluster or the body. It waits for one of the
         * {@link Turns}.
         */
        public Builder listing() {
            return with(Trait.LISTING);
        }

        private Builder with(Trait trait) {
            traits.add(trait);
            return this;
        }

        public <T> Route answers(Class<T> type, Answering<T> handler) {
            return build(handler, JsonType.of(type, false));
        }

        public <T> Route answersList(Class<T> row, Answering<List<T>> handler) {
            return build(handler, JsonType.of(row, true));
        }

        /** For a route whose parameters choose the form. The compiler cannot check these two. */
        public Route answersOneOrList(Class<?> one, Class<?> row, Answering<Object> handler) {
            return build(handler, JsonType.of(one, false), JsonType.of(row, true));
        }

        /** For a redirect, or a stream of events. */
        public Route answersNoJson(Answering<Void> handler) {
            return build(handler);
        }

        private Route build(Answering<?> handler, JsonType... answerTypes) {
            return new Route(
                    method,
                    path,
                    summary,
                    List.copyOf(commands),
                    List.copyOf(params),
                    Collections.unmodifiableMap(bodies),
                    bodyType,
                    maxBodyBytes,
                    List.of(answerTypes),
                    List.copyOf(otherAnswers),
                    Collections.unmodifiableMap(answerHeaders),
                    Set.copyOf(traits),
                    handler);
        }
    }
}
