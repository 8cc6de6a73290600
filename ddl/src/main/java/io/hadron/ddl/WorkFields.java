package io.hadron.ddl;

import static io.hadron.core.fields.ValueType.NAME;
import static io.hadron.core.fields.ValueType.STREAM_NAME;
import static io.hadron.core.fields.ValueType.number;
import static io.hadron.ddl.WorkField.optional;
import static io.hadron.ddl.WorkField.required;
import static io.hadron.ddl.WorkValues.duration;
import static io.hadron.ddl.WorkValues.rule;
import static io.hadron.ddl.WorkValues.word;

import io.hadron.core.fields.ValueShape;
import io.hadron.core.fields.ValueType;
import io.hadron.core.model.CodeRef;
import io.hadron.core.model.MirrorSpec;
import io.hadron.core.model.Skips;
import java.util.List;

/** The fields of connectors, jobs, accounts and plugins. {@link WorkReader} has their rules. */
public final class WorkFields {
    private static final ValueType<String> CODE = rule(CodeRef::parse);

    public static final WorkField SOURCE =
            optional("source", CODE, "The type or plugin that reads the input.");
    public static final WorkField SINK =
            optional("sink", CODE, "The type or plugin that gets the records.");
    public static final WorkField STAGE =
            optional("stage", rule(WorkValues::stage), "The PIPELINE/STAGE that run works on.");
    public static final WorkField RUN = optional("run", CODE, "The code that handles each task.");
    public static final WorkField INPUT =
            optional("input", STREAM_NAME, "The stream that a sink reads.");
    public static final WorkField ORDERING =
            optional(
                    "ordering", word("none", "key"), "Whether a sink keeps the order of each key.");
    public static final WorkField INPUT_TYPES =
            optional(
                    "types",
                    ValueType.TEXT.shaped(new ValueShape.ListOf(ValueShape.TEXT)),
                    "The event types that a sink gets, as patterns. By default all records.");

    public static final WorkField RESET =
            optional("reset", rule(WorkValues::reset), "Written by: hadron connector reset.");
    public static final WorkField SKIP =
            optional(Skips.FIELD, rule(Skips::parse), "Written by: hadron connector skip.");
    public static final WorkField MIRROR =
            section("mirror", "Follows a connector of another cluster.");
    public static final WorkField JOB =
            section("job", "With sink: job, the job that is submitted for each record.");
    public static final WorkField OUTPUT =
            optional("output", STREAM_NAME, "The stream that gets the records.");
    public static final WorkField ACCOUNT =
            optional(
                    "account",
                    NAME,
                    "The Account with the address and secrets of the other system.");
    public static final WorkField PARALLEL =
            optional(
                    "parallel",
                    number(1, 10_000),
                    "Tasks at a time; for a sink, calls on each worker.");
    public static final WorkField RATE =
            optional(
                    "rate",
                    rule(WorkValues::rate),
                    "The most calls a second, in the whole cluster.");
    public static final WorkField TIMEOUT =
            optional("timeout", duration("100ms", "7d"), "The longest turn, call or attempt.");
    public static final WorkField WORKERS =
            section("workers", "The labels that a worker must have.");
    public static final WorkField CONFIG =
            section("config", "The settings of the source, sink or account.");
    public static final WorkField SETTINGS = section("settings", "The settings of the code.");
    public static final WorkField ATTEMPTS =
            optional("attempts", number(1, 1_000), "The attempts of each task.");
    public static final WorkField LOCK =
            optional("lock", NAME, "Waits for older jobs with this lock.");
    public static final WorkField KEEP =
            optional(
                    "keep",
                    duration("1s", "36500d"),
                    "The time from the job's end to its deletion.");
    public static final WorkField ENDPOINT =
            optional(
                    "endpoint",
                    rule(WorkValues::endpoint),
                    "The address, without user and password.");
    public static final WorkField REGION = optional("region", NAME, "The region at AWS.");
    public static final WorkField CREDENTIALS =
            optional(
                    "credentials",
                    word("secrets", "ambient"),
                    "With ambient, the worker uses its own rights at AWS.");
    public static final WorkField SECRETS =
            section("secrets", "For each secret, the name of a file in the workers' --secrets.");
    public static final WorkField SHA256 =
            optional("sha256", rule(CodeRef::checkVersion), "The version. Written by a push.");
    public static final WorkField SIZE =
            optional("size", number(0, Integer.MAX_VALUE), "The bytes. Written by a push.");
    public static final WorkField TYPES =
            optional("types", ValueType.TEXT, "The types that it offers. Written by a push.");
    public static final WorkField RESTORE =
            optional("restore", rule(MirrorSpec.Restored::new), "Written by a running restore.");
    public static final WorkField MIRROR_LINK =
            required("link", NAME, "The link to that cluster.").in(MIRROR);
    public static final WorkField MIRROR_ID =
            required("id", number(1, Integer.MAX_VALUE), "The connector's id there.").in(MIRROR);

    // The single values of each kind. The reader and the schema take a new one from here.
    static final List<WorkField> OF_CONNECTOR = List.of(INPUT, ORDERING, RESET, SKIP);
    static final List<WorkField> OF_JOB = List.of(ATTEMPTS, LOCK, KEEP);
    static final List<WorkField> OF_BOTH = List.of(OUTPUT, ACCOUNT, PARALLEL, RATE, TIMEOUT);
    static final List<WorkField> OF_ACCOUNT = List.of(ENDPOINT, REGION, CREDENTIALS, RATE);
    static final List<WorkField> OF_PLUGIN = List.of(SHA256, SIZE, TYPES);

    private WorkFields() {}

    private static WorkField section(String name, String doc) {
        var value = new ValueShape.Either(ValueShape.TEXT, new ValueShape.Anything());
        return optional(name, ValueType.TEXT.shaped(new ValueShape.Mapping(List.of(), value)), doc);
    }
}
