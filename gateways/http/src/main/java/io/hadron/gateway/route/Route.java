package io.hadron.gateway.route;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One row of the table from which the router and the OpenAPI document are made.
 *
 * @param path the part after {@link #PREFIX}, with variables in braces
 * @param commands the commands that the route stands for, such as {@code group list}
 * @param bodies descriptions of the request's body, by media type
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
        int maxBodyBytes,
        List<String> otherAnswers,
        Map<String, String> answerHeaders,
        Set<Trait> traits,
        Handler handler) {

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
    public interface Handler {
        Answer answer(Request request) throws Exception;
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

        public Route handle(Handler handler) {
            return new Route(
                    method,
                    path,
                    summary,
                    List.copyOf(commands),
                    List.copyOf(params),
                    Collections.unmodifiableMap(bodies),
                    maxBodyBytes,
                    List.copyOf(otherAnswers),
                    Collections.unmodifiableMap(answerHeaders),
                    Set.copyOf(traits),
                    handler);
        }
    }
}
