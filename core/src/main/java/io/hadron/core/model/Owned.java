package io.hadron.core.model;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The streams and groups that are made and deleted with a connector, job, account or plugin.
 *
 * <p>Their names have the form {@code connector~inbox~17~tasks}. No name of a user has a tilde. The
 * number is the owner's id, so a worker that missed a reset cannot write to the new streams. A
 * group's {@link OwnLetters} are owned too, but have no constant here.
 */
public enum Owned {
    /** A stream of tasks, and its group. */
    TASKS,
    /** An OutTable stream with the listed input. */
    SEEN,
    /** A stream with the counts of a source. */
    PROGRESS,
    /** A stream of tasks and records that wait for an operator, and the group that retries them. */
    PARKED,
    /** A stream with the results of a job. */
    RESULTS,
    /** A stream with the revisions that a source of type {@code changes} has passed on. */
    TABLE,
    /** The group of a sink on its input. A source may have a {@link SourceHold} of this name. */
    INPUT,
    /** An OutTable stream with the message of a rate limit, and its group. */
    RATE,
    /** A stream with the files of a plugin, or the large results of a job. */
    CHUNKS,
    /** A stream that lists the versions of a plugin. */
    VERSIONS;

    /** The stream of the workers' reports. Its owner is the namespace. */
    public static final String REPORTS = "workers~reports";

    /** The stream of the plugins' locks. Its owner is the namespace. */
    public static final String LOCKS = "workers~locks";

    /**
     * The streams that the workers of a namespace share. No quota counts them, and no backup has
     * them.
     */
    public static final List<String> SHARED = List.of(REPORTS, LOCKS);

    private static final Pattern NAME =
            Pattern.compile(
                    "(connector|job|account|plugin)~(?!\\.\\.?~)([-\\w.]{1,100})~[0-9]{1,19}~("
                            + Arrays.stream(values())
                                    .map(Owned::word)
                                    .collect(Collectors.joining("|"))
                            + ")");

    /** Returns the name of this part of an owner, without the namespace. */
    public String nameFor(Kind kind, String owner, long id) {
        return word(kind) + "~" + owner + "~" + id + "~" + word(this);
    }

    public boolean isStream() {
        return this != INPUT;
    }

    public boolean isGroup() {
        return this == INPUT || this == TASKS || this == RATE || this == PARKED;
    }

    /** Returns true if a restore fills the part. Workers renew the message of a rate limit. */
    public boolean isRestored() {
        return this != RATE;
    }

    /** Returns true if an object with this spec has the part. */
    public boolean belongsTo(WorkSpec spec) {
        boolean connector = spec.kind() == Kind.CONNECTOR;
        boolean job = spec.kind() == Kind.JOB;
        boolean source = connector && spec.source() != null;
        return switch (this) {
            case TASKS -> connector || job;
            case SEEN -> source || job;
            case PROGRESS -> source;
            case PARKED -> connector;
            case RESULTS -> job;
            case TABLE -> spec.hasSource("changes");
            case INPUT -> spec.input() != null;
            case RATE -> spec.rate() > 0;
            case CHUNKS -> job || spec.kind() == Kind.PLUGIN;
            case VERSIONS -> spec.kind() == Kind.PLUGIN;
        };
    }

    /** Returns true for the name of an owned stream or group, given without the namespace. */
    public static boolean isOwned(String name) {
        return name.indexOf('~') >= 0
                && (SHARED.contains(name)
                        || OwnLetters.isName(name)
                        || NAME.matcher(name).matches());
    }

    /** Returns the owner of a stream or group, or null if it has none. */
    public static @Nullable ObjectRef owner(String namespace, String name) {
        if (SHARED.contains(name)) {
            return ObjectRef.of(Kind.NAMESPACE, namespace);
        }
        String group = OwnLetters.owner(name);
        if (group != null) {
            return new ObjectRef(Kind.GROUP, namespace, group);
        }
        Matcher parts = NAME.matcher(name);
        return parts.matches()
                ? new ObjectRef(
                        Kind.valueOf(parts.group(1).toUpperCase(Locale.ROOT)),
                        namespace,
                        parts.group(2))
                : null;
    }

    /** Returns the object that users know: the owner, if there is one. */
    public static ObjectRef ownerOrSelf(ObjectRef ref) {
        ObjectRef owner = owner(ref.namespace(), ref.name());
        return owner == null ? ref : owner;
    }

    /** Returns the part that a name stands for; null for all other names, also owned ones. */
    public static @Nullable Owned part(String name) {
        Matcher parts = NAME.matcher(name);
        return parts.matches() ? valueOf(parts.group(3).toUpperCase(Locale.ROOT)) : null;
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
