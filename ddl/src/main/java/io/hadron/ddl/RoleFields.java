package io.hadron.ddl;

import io.hadron.core.model.DataSize;
import io.hadron.core.model.Names;
import io.hadron.core.model.RolePatterns;
import io.hadron.core.model.RoleSpec;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads and writes the spec of a Role. */
final class RoleFields {
    private static final Set<String> CLUSTER_RIGHTS =
            new LinkedHashSet<>(
                    Arrays.stream(RoleSpec.ClusterRight.values())
                            .map(RoleSpec.ClusterRight::text)
                            .toList());

    private RoleFields() {}

    static RoleSpec read(FieldReader spec) {
        List<RoleSpec.Rule> allow = spec.mappings("allow", RoleFields::rule);
        RoleSpec.ClusterRight cluster =
                spec.word("cluster", RoleSpec.ClusterRight::of, CLUSTER_RIGHTS)
                        .orElse(RoleSpec.ClusterRight.NONE);
        FieldReader limits = spec.mapping("quota");
        var quota =
                new RoleSpec.Quota(
                        limits.parsed("publish", RoleFields::rate).orElse(0L),
                        limits.parsed("consume", RoleFields::rate).orElse(0L),
                        limits.integer("connections", 1, 1_000_000).orElse(0));
        limits.finish();
        return new RoleSpec(allow, cluster, quota);
    }

    /** A rule whose lists are empty, as templates write them, is left out. */
    private static Optional<RoleSpec.Rule> rule(FieldReader fields) {
        Optional<String> namespace = fields.parsed("namespace", RolePatterns::namespace);
        SortedMap<RoleSpec.Verb, List<String>> patterns = new TreeMap<>();
        boolean inNamespace = false;
        for (RoleSpec.Verb verb : RoleSpec.Verb.values()) {
            patterns.put(verb, patterns(fields, verb));
            inNamespace |= fields.has(verb.text()) && !verb.isOnTopics();
        }
        if (inNamespace) {
            fields.require("namespace");
        } else if (namespace.isPresent() && fields.count() == 1) {
            fields.problem("namespace", "allows nothing without a right such as consume: [\"*\"]");
        }
        return (inNamespace && namespace.isEmpty())
                        || patterns.values().stream().allMatch(List::isEmpty)
                ? Optional.empty()
                : Optional.of(new RoleSpec.Rule(namespace.orElse(""), patterns));
    }

    private static List<String> patterns(FieldReader fields, RoleSpec.Verb verb) {
        if (verb != RoleSpec.Verb.WORK || fields.isList(verb.text())) {
            return fields.values(verb.text(), verb::checkPattern);
        }
        return fields.parsed(
                        verb.text(),
                        text ->
                                switch (text) {
                                    case "true" -> List.of("*");
                                    case "false" -> List.<String>of();
                                    default ->
                                            throw new IllegalArgumentException(
                                                    "must be true or false");
                                })
                .orElse(List.of());
    }

    /** The lower bound catches a forgotten unit. */
    private static long rate(String text) {
        long bytes =
                DataSize.parse(text.endsWith("/s") ? text.substring(0, text.length() - 2) : text)
                        .bytes();
        if (bytes < 1_000 || bytes > 1L << 40) {
            throw new IllegalArgumentException(
                    "must be 1KB to 1TiB a second, found " + Names.quoted(text));
        }
        return bytes;
    }

    static Map<String, Object> write(RoleSpec spec) {
        Map<String, Object> fields = new LinkedHashMap<>();
        if (!spec.allow().isEmpty()) {
            fields.put("allow", spec.allow().stream().map(RoleFields::write).toList());
        }
        fields.put("cluster", spec.cluster().text());
        if (!spec.quota().equals(RoleSpec.Quota.NONE)) {
            fields.put("quota", write(spec.quota()));
        }
        return fields;
    }

    private static Map<String, Object> write(RoleSpec.Rule rule) {
        Map<String, Object> fields = new LinkedHashMap<>();
        if (!rule.namespace().isEmpty()) {
            fields.put("namespace", rule.namespace());
        }
        rule.patterns()
                .forEach((verb, patterns) ->
                        fields.put(verb.text(), verb == RoleSpec.Verb.WORK ? true : patterns));
        return fields;
    }

    private static Map<String, Object> write(RoleSpec.Quota quota) {
        Map<String, Object> fields = new LinkedHashMap<>();
        if (quota.publish() > 0) {
            fields.put("publish", new DataSize(quota.publish()).toString());
        }
        if (quota.consume() > 0) {
            fields.put("consume", new DataSize(quota.consume()).toString());
        }
        if (quota.connections() > 0) {
            fields.put("connections", quota.connections());
        }
        return fields;
    }
}
