package io.hadron.core.model;

import io.hadron.core.model.SpecReference.Use;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The specification of a connector, job, account or plugin. It is a map of texts, so that a new
 * type needs no new stored format. The parser checks the values, and the accessors supply the
 * defaults. All names refer to the object's own namespace.
 *
 * @param fields by their path below {@code spec}, such as {@code output} or {@code config.path}
 */
public record WorkSpec(Kind kind, SortedMap<String, String> fields) implements Spec {
    /** The fields that name code. */
    public static final List<String> CODE_FIELDS = List.of("source", "sink", "run");

    public WorkSpec {
        if (!kind.isWork()) {
            throw new IllegalArgumentException("workers do not read the kind " + kind);
        }
        fields = Collections.unmodifiableSortedMap(new TreeMap<>(fields));
    }

    /** Returns a spec without fields. */
    public static WorkSpec of(Kind kind) {
        return new WorkSpec(kind, new TreeMap<>());
    }

    public @Nullable String get(String path) {
        return fields.get(path);
    }

    /** Returns a copy with one other field; null removes it. */
    public WorkSpec with(String path, @Nullable String value) {
        SortedMap<String, String> next = new TreeMap<>(fields);
        if (value == null) {
            next.remove(path);
        } else {
            next.put(path, value);
        }
        return new WorkSpec(kind, next);
    }

    /** Returns the fields below a mapping, by the rest of their path. */
    public SortedMap<String, String> section(String name) {
        SortedMap<String, String> section = new TreeMap<>();
        // The slash is the character after the dot.
        fields.subMap(name + ".", name + "/")
                .forEach((path, value) -> section.put(path.substring(name.length() + 1), value));
        return Collections.unmodifiableSortedMap(section);
    }

    public SortedMap<String, String> config() {
        return section("config");
    }

    public SortedMap<String, String> settings() {
        return section("settings");
    }

    /** The labels that a worker must have. */
    public SortedMap<String, String> workers() {
        return section("workers");
    }

    /** The name of the file for each secret of an account. */
    public SortedMap<String, String> secrets() {
        return section("secrets");
    }

    public @Nullable CodeRef source() {
        return code("source");
    }

    public @Nullable CodeRef sink() {
        return code("sink");
    }

    public @Nullable CodeRef run() {
        return code("run");
    }

    /** Returns one of the {@link #CODE_FIELDS}. */
    public @Nullable CodeRef code(String field) {
        String text = get(field);
        return text == null ? null : CodeRef.parse(text);
    }

    public List<CodeRef> codes() {
        return CODE_FIELDS.stream().map(this::code).filter(Objects::nonNull).toList();
    }

    public @Nullable String input() {
        return get("input");
    }

    public @Nullable String output() {
        return get("output");
    }

    public @Nullable String account() {
        return get("account");
    }

    public @Nullable String lock() {
        return get("lock");
    }

    public @Nullable String endpoint() {
        return get("endpoint");
    }

    /**
     * The stream that is read: the input of a sink, or the stream of a source inside the cluster.
     */
    public @Nullable String reads() {
        return hasSource("changes") || hasSource("stream") ? get("config.stream") : input();
    }

    public boolean hasSource(String type) {
        CodeRef source = source();
        return source != null && source.name().equals(type);
    }

    /** The stage of a handler, as {@code PIPELINE/STAGE}. */
    public @Nullable String stage() {
        return get("stage");
    }

    public @Nullable String pipeline() {
        String stage = stage();
        return stage == null ? null : stage.substring(0, stage.indexOf('/'));
    }

    public @Nullable String stageName() {
        String stage = stage();
        return stage == null ? null : stage.substring(stage.indexOf('/') + 1);
    }

    /**
     * The last reset of a source: its position, {@code @}, and its time in milliseconds since 1970.
     */
    public @Nullable String reset() {
        return get("reset");
    }

    /** The tag of the unfinished restore that has created the object. */
    public @Nullable String restore() {
        return get("restore");
    }

    /** Returns null unless the connector follows one of a link's source. */
    public @Nullable FollowedConnector mirror() {
        String link = get("mirror.link");
        String id = get("mirror.id");
        return link == null || id == null ? null : new FollowedConnector(link, Long.parseLong(id));
    }

    public WorkSpec withoutMirror() {
        return with("mirror.link", null).with("mirror.id", null);
    }

    /** The job that a sink of the type {@code job} submits for each record; null for all others. */
    public @Nullable WorkSpec job() {
        return get("job.run") == null ? null : new WorkSpec(Kind.JOB, section("job"));
    }

    /** The streams of users that the object reads or writes. */
    public List<String> streams() {
        return Stream.of(reads(), output()).filter(Objects::nonNull).toList();
    }

    /** The current version of a plugin; null before its first push has ended. */
    public @Nullable String sha256() {
        return get("sha256");
    }

    public int parallel() {
        return Integer.parseInt(fields.getOrDefault("parallel", "16"));
    }

    public int attempts() {
        return Integer.parseInt(fields.getOrDefault("attempts", "3"));
    }

    /** Calls a second in the whole cluster; 0 = no limit. */
    public double rate() {
        return Double.parseDouble(fields.getOrDefault("rate", "0"));
    }

    public Duration timeout() {
        return DurationText.parse(fields.getOrDefault("timeout", kind == Kind.JOB ? "1h" : "1m"));
    }

    public Duration keep() {
        return DurationText.parse(fields.getOrDefault("keep", "7d"));
    }

    /** The patterns of the event types that a sink gets; empty = all records. */
    public List<String> inputTypes() {
        String types = kind == Kind.CONNECTOR ? get("types") : null;
        return types == null
                ? List.of()
                : Arrays.stream(types.split(",", -1)).map(String::strip).toList();
    }

    public boolean keyOrdered() {
        return "key".equals(get("ordering"));
    }

    /** Returns true if an account lets the worker look for credentials in its surroundings. */
    public boolean ambient() {
        return "ambient".equals(get("credentials"));
    }

    /** The pause between two listings. Valid only for sources. */
    public Duration poll() {
        return DurationText.parse(fields.getOrDefault("config.poll", "10s"));
    }

    /** The age beyond which files are ignored; null = none. Valid only for sources. */
    public @Nullable Duration maxAge() {
        String text = get("config.maxAge");
        return text == null ? null : DurationText.parse(text);
    }

    /** The most files that are remembered. Valid only for sources. */
    public int maxFiles() {
        return Integer.parseInt(fields.getOrDefault("config.maxFiles", "1000000"));
    }

    @Override
    public boolean follows() {
        return mirror() != null;
    }

    /** Leaves out plugins, which need not exist, and the references of {@link #job}. */
    @Override
    public List<SpecReference> references(ObjectRef self) {
        String read = input() == null ? "config.stream" : "input";
        return Stream.of(
                        reference(self, read, Use.READS, Kind.STREAM, reads()),
                        reference(self, "output", Use.WRITES, Kind.STREAM, output()),
                        reference(self, "account", Use.NEEDS, Kind.ACCOUNT, account()),
                        reference(self, "stage", Use.NEEDS, Kind.PIPELINE, pipeline()))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<SpecReference> reference(
            ObjectRef self, String field, Use use, Kind kind, @Nullable String name) {
        return name == null
                ? Optional.empty()
                : Optional.of(
                        new SpecReference(field, use, new ObjectRef(kind, self.namespace(), name)));
    }

    @Override
    public String fingerprint() {
        return ", spec=WorkSpec[kind=%s, fields=%s]".formatted(kind, fields);
    }
}
