package io.hadron.gateway.route;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.client.HadronClient;
import io.hadron.client.admin.Admin;
import io.hadron.client.admin.ObjectRef;
import io.hadron.core.model.FileText;
import io.hadron.gateway.caller.Caller;
import io.hadron.operations.Call;
import io.hadron.operations.Json;
import io.hadron.operations.ObjectNames;
import io.hadron.operations.OperationFailure;
import io.hadron.server.gateway.HttpExchange;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A request whose parameters are checked. Only {@link #say} is thread-safe. */
public final class Request implements Call {
    private static final ObjectNames NAMES = new ObjectNames(() -> "default", null);
    private static final int NODE_BYTES = 96;
    private static final int STRAY_BODY_BYTES = 4 << 10;

    private final HttpExchange exchange;
    private final Route route;
    private final Target target;
    private final Function<HttpExchange, Caller> authenticate;
    private final Charges charges;
    private final Notes notes = new Notes();
    private final Set<ObjectRef> subjects = new LinkedHashSet<>();
    private final List<Consumer<Boolean>> afterAnswer = new ArrayList<>();
    private @Nullable Caller caller;
    private byte @Nullable [] body;

    Request(
            HttpExchange exchange,
            Route route,
            Target target,
            Function<HttpExchange, Caller> authenticate,
            Charges charges) {
        this.exchange = exchange;
        this.route = route;
        this.target = target;
        this.authenticate = authenticate;
        this.charges = charges;
    }

    /** Returns a parameter that is required or has a default. */
    public <T> T get(Param<T> param) {
        return Objects.requireNonNull(find(param), param.name());
    }

    public <T> @Nullable T find(Param<T> param) {
        List<String> given = target.query().get(param.name());
        String text = given == null ? param.fallback() : given.getFirst();
        return text == null ? null : param.parse(text);
    }

    public <T> List<T> all(Param<T> param) {
        return target.query().getOrDefault(param.name(), List.of()).stream()
                .map(param::parse)
                .toList();
    }

    public boolean has(Param<?> param) {
        return target.query().containsKey(param.name());
    }

    /** Returns a variable of the path, decoded. */
    public String path(String variable) {
        return target.segments().get(route.segments().indexOf("{" + variable + "}"));
    }

    /** Returns the checked name of the stream in the path, with its namespace. */
    public String stream() {
        return named("Stream");
    }

    public String group() {
        return named("Group");
    }

    public String pipeline() {
        return named("Pipeline");
    }

    private String named(String kind) {
        String name = path("namespace") + "/" + path("name");
        subjects.add(NAMES.ref(kind, name));
        return name;
    }

    public ObjectNames names() {
        return NAMES;
    }

    public @Nullable String header(String name) {
        return exchange.header(name);
    }

    /** Returns the type of the body in lower case, without parameters; empty = none. */
    public String mediaType() {
        return bareType(Objects.requireNonNullElse(header("Content-Type"), ""));
    }

    /** Returns true if the header Accept names this very type. */
    public boolean accepts(String mediaType) {
        return Stream.of(Objects.requireNonNullElse(header("Accept"), "").split(",", -1))
                .map(Request::bareType)
                .anyMatch(mediaType::equals);
    }

    private static String bareType(String value) {
        return value.split(";", 2)[0].strip().toLowerCase(Locale.ROOT);
    }

    public byte[] body() {
        if (body == null) {
            try {
                body =
                        exchange.body(
                                route.bodies().isEmpty() ? STRAY_BODY_BYTES : route.maxBodyBytes());
                charges.body(body.length);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return body;
    }

    /** Returns the body as text: UTF-8, or UTF-16 with a byte-order mark. */
    public String text() {
        charge(2L * body().length);
        try {
            return FileText.decode(body());
        } catch (IllegalArgumentException e) {
            throw OperationFailure.usage(
                    "the body: " + e.getMessage(), "Send it as UTF-8, without compression.");
        }
    }

    /** Parses the body. A failure does not quote it, since it may hold a password. */
    public JsonNode json() {
        String text = text();
        String advice = "Send JSON. " + route.bodies().getOrDefault("application/json", "");
        if (text.isBlank()) {
            throw OperationFailure.usage("the body is empty", advice);
        }
        try (var tokens = Json.parser(text)) {
            // A tree of tiny values is many times larger than its text.
            long count = 0;
            while (tokens.nextToken() != null) {
                count++;
            }
            charge(count * NODE_BYTES);
            return Json.parse(text);
        } catch (IOException e) {
            JsonLocation at =
                    e instanceof JsonProcessingException known ? known.getLocation() : null;
            throw OperationFailure.usage(
                    "the body is not JSON"
                            + (at == null
                                    ? ""
                                    : " at line "
                                            + at.getLineNr()
                                            + ", column "
                                            + at.getColumnNr()),
                    advice);
        }
    }

    /**
     * Takes memory from the node's budget until the request ends. Fails with 429, or with 413 if it
     * can never fit.
     */
    public void charge(long bytes) {
        charges.reserve(bytes);
    }

    /**
     * Runs an action at the end. It gets true if the socket has taken an answer that is no error.
     */
    public void afterAnswer(Consumer<Boolean> action) {
        afterAnswer.add(action);
    }

    public HttpExchange exchange() {
        return exchange;
    }

    public Caller caller() {
        if (caller == null) {
            caller = authenticate.apply(exchange);
            String full = exchange.join(caller.team());
            if (full != null) {
                throw ApiFailure.overloaded(
                        full,
                        "Send fewer requests at a time, use another node, or raise admin.maxConnections.");
            }
        }
        return caller;
    }

    @Override
    public HadronClient client() {
        return caller().client();
    }

    @Override
    public Admin admin() {
        return caller().admin(timeout());
    }

    @Override
    public Duration timeout() {
        return get(Param.TIMEOUT);
    }

    @Override
    public ZoneId zone() {
        return ZoneOffset.UTC;
    }

    @Override
    public String zoneReason() {
        return "since times without a zone are UTC";
    }

    /** Adds a text to the header {@code Hadron-Notes}. */
    @Override
    public void say(String text) {
        notes.add(text);
    }

    Route route() {
        return route;
    }

    Notes notes() {
        return notes;
    }

    Charges charges() {
        return charges;
    }

    List<ObjectRef> subjects() {
        return List.copyOf(subjects);
    }

    void checkCaller() {
        if (caller != null) {
            caller.check();
        }
    }

    void end(boolean delivered) {
        try (Caller _ = caller) {
            afterAnswer.forEach(action -> action.accept(delivered));
        }
    }
}
