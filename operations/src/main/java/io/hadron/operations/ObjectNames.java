package io.hadron.operations;

import io.hadron.client.admin.ObjectRef;
import io.hadron.core.model.KafkaGroupName;
import io.hadron.core.model.Kind;
import io.hadron.core.model.Names;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.Owned;
import io.hadron.core.model.Spelling;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Parses the names of objects: {@code Stream/shop/orders} or {@code stream shop/orders}. */
public final class ObjectNames {
    private static final List<String> KINDS =
            Kind.availableKinds().stream().map(Kind::text).toList();

    private static final Map<String, String> KNOWN = new LinkedHashMap<>();

    static {
        for (String kind : KINDS) {
            String lower = kind.toLowerCase(Locale.ROOT);
            KNOWN.put(lower, kind);
            KNOWN.put(lower + "s", kind);
        }
        KNOWN.put("ns", "Namespace");
    }

    private final Supplier<String> defaultNamespace;
    private final @Nullable String given;

    /**
     * Creates a parser.
     *
     * @param defaultNamespace is asked only for names without a namespace
     * @param given the namespace in which all names must be; null = any
     */
    public ObjectNames(Supplier<String> defaultNamespace, @Nullable String given) {
        this.defaultNamespace = defaultNamespace;
        this.given = given;
    }

    /** Returns the kind for a word, in any case, singular or plural. */
    public static String kind(String word) {
        String kind = KNOWN.get(word.toLowerCase(Locale.ROOT));
        String singular = word.toLowerCase(Locale.ROOT).replaceFirst("s$", "");
        if (singular.equals("user") || singular.equals("token")) {
            throw OperationFailure.usage(
                    "users and tokens are not documents",
                    "they have their own commands, such as: hadron " + singular + " list");
        }
        if (kind == null) {
            throw OperationFailure.usage(
                    "unknown kind " + Names.quoted(word),
                    (Spelling.didYouMean(word, KINDS)
                                    + " Kinds are "
                                    + String.join(", ", KINDS)
                                    + ".")
                            .strip());
        }
        return kind;
    }

    public static boolean isKind(String word) {
        return KNOWN.containsKey(word.toLowerCase(Locale.ROOT));
    }

    /** Parses {@code KIND/NAMESPACE/NAME}, {@code KIND/NAME} or {@code Namespace/NAME}. */
    public ObjectRef parse(String text) {
        int slash = text.indexOf('/');
        if (slash < 0) {
            throw OperationFailure.usage(
                    Names.quoted(text) + " is not an object",
                    "write KIND/NAMESPACE/NAME, for instance Stream/shop/orders");
        }
        return of(kind(text.substring(0, slash)), text.substring(slash + 1));
    }

    private ObjectRef of(String kind, String name) {
        if (kind.equals("Namespace")) {
            check("namespace", name, Names.namespaceProblem(name));
            return new ObjectRef(kind, "", name);
        }
        if (!inNamespace(kind)) {
            if (name.contains("/")) {
                throw OperationFailure.usage(
                        "the kind " + kind + " has no namespace", "write " + kind + "/NAME");
            }
            check("name", name, Names.objectProblem(name));
            return new ObjectRef(kind, "", name);
        }
        return ref(kind, name);
    }

    private static boolean inNamespace(String kind) {
        return Kind.of(kind).orElseThrow().inNamespace();
    }

    /** Parses several objects: {@code Stream/shop/orders ...}, or a kind followed by names. */
    public List<ObjectRef> list(List<String> words) {
        if (words.isEmpty()) {
            throw OperationFailure.usage(
                    "no object is named",
                    "write KIND/NAMESPACE/NAME, for instance Stream/shop/orders");
        }
        if (isKind(words.getFirst())) {
            String kind = kind(words.getFirst());
            if (words.size() == 1) {
                throw OperationFailure.usage(
                        "no " + kind + " is named",
                        "write " + kind + (inNamespace(kind) ? "/NAMESPACE/NAME" : "/NAME"));
            }
            return words.stream().skip(1).map(name -> of(kind, name)).distinct().toList();
        }
        return words.stream().map(word -> parse(word)).distinct().toList();
    }

    /** Parses a name and checks it against the naming rules before any request is sent. */
    public ObjectRef ref(String kind, String argument) {
        if (kind.equals("Group") && kafkaGroup(argument) != null) {
            throw OperationFailure.usage(
                    Names.quoted(argument)
                            + " is a group of Kafka's clients, which only keeps offsets",
                    "use hadron group list, describe, seek or delete");
        }
        int slash = argument.indexOf('/');
        String namespace = slash < 0 ? defaultNamespace.get() : argument.substring(0, slash);
        String name = argument.substring(slash + 1);
        if (slash >= 0 && given != null && !given.equals(namespace)) {
            throw OperationFailure.usage(
                    argument + " is not in the namespace " + given,
                    "remove --namespace, or the namespace in the name");
        }
        if (!namespace.equals(NamespaceName.SYSTEM.value())) {
            check("namespace", namespace, Names.namespaceProblem(namespace));
        }
        if (!Owned.isOwned(name)) {
            check(
                    "name",
                    name,
                    kind.equals("Stream") ? Names.streamProblem(name) : Names.objectProblem(name));
        }
        return new ObjectRef(kind, namespace, name);
    }

    /** Parses {@code [NAMESPACE/]kafka:ID}. Returns null for any other name. */
    public @Nullable KafkaGroupName kafkaGroup(String argument) {
        int slash = KafkaGroupName.parse(argument) == null ? argument.indexOf('/') : -1;
        KafkaGroupName name = KafkaGroupName.parse(argument.substring(slash + 1));
        for (String namespace :
                Arrays.asList(given, slash < 0 ? null : argument.substring(0, slash))) {
            if (name != null && namespace != null && !namespace.equals(name.namespace())) {
                throw OperationFailure.usage(
                        Names.quoted(name.toString()) + " is not in the namespace " + namespace,
                        "its id gives it the namespace "
                                + name.namespace()
                                + "; name that one, or none");
            }
        }
        return name;
    }

    /** Fails as wrong usage if there is a problem. */
    public static void check(String what, String value, @Nullable String problem) {
        if (problem != null) {
            throw OperationFailure.usage(
                    what + " " + Names.quoted(value) + ": " + problem,
                    "namespaces: 1-63 of a-z 0-9 -, no hyphen at an end; other names: 1-100 of"
                            + " a-z A-Z 0-9 - _ . (streams: 1-249)");
        }
    }
}
