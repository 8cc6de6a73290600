package io.hadron.server.registry;

import com.nimbusds.jose.util.JSONObjectUtils;
import io.hadron.core.cluster.MetadataView;
import io.hadron.core.model.QualifiedName;
import java.text.ParseException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the consumers of a stream to the subjects that the node allows them. Thread-safe. */
public final class SubjectFilter {
    public static final List<String> ALL = List.of("*");

    private static final Logger LOG = LoggerFactory.getLogger(SubjectFilter.class);
    private static final Pattern JSON_STRING = Pattern.compile("\"((?:[^\"\\\\]++|\\\\.)*+)\"");
    private static final int MOST_REFERENCES = 4_096;

    private record Reference(QualifiedName stream, String subject, int version) {}

    private final List<String> patterns;
    private final Supplier<MetadataView> metadata;

    /** A reader asks for references right after their schema, so the latest ones are enough. */
    private final SequencedSet<Reference> references = new LinkedHashSet<>();

    /**
     * @param patterns with {@code *}, <code>{namespace}</code> and <code>{stream}</code>; none
     *     allows the stream's own subjects, and the versions that their schemas refer to
     */
    public SubjectFilter(List<String> patterns, Supplier<MetadataView> metadata) {
        this.patterns = List.copyOf(patterns);
        this.metadata = metadata;
    }

    /** As {@link RegistryHttp#read}. An id is allowed if any of its subjects is. */
    public RegistryHttp.Answer read(
            RegistryHttp registry, QualifiedName stream, String subject, int number)
            throws InterruptedException {
        if (patterns.equals(ALL)) {
            return registry.read(subject, number);
        }
        List<String> subjects = List.of(subject);
        if (subject.isEmpty()) {
            RegistryHttp.Answer answer = registry.subjectsOf(number);
            if (!answer.problem().isEmpty()) {
                return answer;
            }
            subjects = parse(answer.body());
        }
        if (!allowsAny(stream, subjects) && !isReferred(new Reference(stream, subject, number))) {
            return new RegistryHttp.Answer(
                    "",
                    "schemaRegistry.subjects denies "
                            + (subject.isEmpty() ? "schema " + number : subject)
                            + " to the consumers of "
                            + stream,
                    false);
        }
        RegistryHttp.Answer answer = registry.read(subject, number);
        if (patterns.isEmpty() && answer.problem().isEmpty()) {
            allowReferences(stream, answer.body());
        }
        return answer;
    }

    private boolean allowsAny(QualifiedName stream, List<String> subjects) {
        Stream<String> allowed =
                patterns.isEmpty()
                        ? OwnSubjects.of(metadata.get(), stream)
                        : patterns.stream().map(pattern -> regex(pattern, stream));
        return allowed.map(regex -> Pattern.compile(regex).asMatchPredicate())
                .anyMatch(test -> subjects.stream().anyMatch(test));
    }

    private synchronized boolean isReferred(Reference wanted) {
        return references.contains(wanted);
    }

    private synchronized void allow(Reference reference) {
        references.addLast(reference);
        if (references.size() > MOST_REFERENCES) {
            references.removeFirst();
        }
    }

    private void allowReferences(QualifiedName stream, String json) {
        try {
            if (JSONObjectUtils.parse(json).get("references") instanceof List<?> list) {
                for (Object each : list) {
                    if (each instanceof Map<?, ?> fields
                            && fields.get("subject") instanceof String subject
                            && fields.get("version") instanceof Number version
                            && !subject.isEmpty()
                            && subject.length() <= RegistryHttp.MOST_SUBJECT_CHARS) {
                        allow(new Reference(stream, subject, version.intValue()));
                    }
                }
            }
        } catch (ParseException e) {
            LOG.debug(
                    "the references of a schema of {} are unreadable, and stay denied", stream, e);
        }
    }

    private static String regex(String pattern, QualifiedName stream) {
        return Stream.of(
                        pattern.replace("{namespace}", stream.namespace().toString())
                                .replace("{stream}", stream.name().toString())
                                .split("\\*", -1))
                .map(Pattern::quote)
                .collect(Collectors.joining(".*"));
    }

    /**
     * Escapes stay as they are: no name of a stream needs one, so they can only match a wildcard.
     */
    private static List<String> parse(String body) {
        return JSON_STRING.matcher(body).results().map(found -> found.group(1)).toList();
    }
}
