package io.hadron.core.model;

import java.util.Comparator;

/**
 * A reference to an object by kind and name, such as {@code Stream/shop/orders} or {@code
 * Namespace/shop}. The namespace field is empty for kinds outside namespaces. References sort by
 * kind (namespaces first), namespace and name.
 */
public record ObjectRef(Kind kind, String namespace, String name) implements Comparable<ObjectRef> {
    private static final Comparator<ObjectRef> ORDER =
            Comparator.comparing(ObjectRef::kind)
                    .thenComparing(ObjectRef::namespace)
                    .thenComparing(ObjectRef::name);

    public ObjectRef {
        if (kind == Kind.NAMESPACE) {
            if (!namespace.isEmpty()) {
                throw new IllegalArgumentException("a namespace cannot be inside a namespace");
            }
            name = new NamespaceName(name).value();
        } else if (kind.isClusterWide()) {
            if (!namespace.isEmpty()) {
                throw new IllegalArgumentException("the kind " + kind + " has no namespace");
            }
            name = ObjectName.plain(name).value();
        } else {
            namespace = new NamespaceName(namespace).value();
            boolean wide = kind == Kind.STREAM || (kind == Kind.GROUP && Owned.isOwned(name));
            name = (wide ? new ObjectName(name) : ObjectName.plain(name)).value();
        }
    }

    public static ObjectRef namespace(NamespaceName name) {
        return new ObjectRef(Kind.NAMESPACE, "", name.value());
    }

    public static ObjectRef stream(QualifiedName name) {
        return of(Kind.STREAM, name);
    }

    public static ObjectRef group(QualifiedName name) {
        return of(Kind.GROUP, name);
    }

    /** Creates a reference to an object outside namespaces. */
    public static ObjectRef of(Kind kind, String name) {
        return new ObjectRef(kind, "", name);
    }

    /** Creates a reference to an object inside a namespace. */
    public static ObjectRef of(Kind kind, QualifiedName name) {
        return new ObjectRef(kind, name.namespace().value(), name.name().value());
    }

    /**
     * Parses {@code Stream/shop/orders} or {@code Namespace/shop}.
     *
     * @throws IllegalArgumentException if the text is not a valid reference; the message describes
     *     the error
     */
    public static ObjectRef parse(String text) {
        String[] parts = text.split("/", -1);
        Kind kind =
                Kind.of(parts[0])
                        .orElseThrow(() ->
                                new IllegalArgumentException(
                                        "unknown kind " + Names.quoted(parts[0])));
        if (parts.length != (kind.inNamespace() ? 3 : 2)) {
            throw new IllegalArgumentException(
                    "expected "
                            + (kind.isClusterWide() ? kind : "KIND/NAMESPACE/NAME or Namespace")
                            + "/NAME, found "
                            + Names.quoted(text));
        }
        return kind.inNamespace() ? new ObjectRef(kind, parts[1], parts[2]) : of(kind, parts[1]);
    }

    /** Returns namespace and name. Valid only for kinds inside namespaces. */
    public QualifiedName qualified() {
        return QualifiedName.of(namespace, name);
    }

    /**
     * Returns the namespace of this object, or the object's own name if it is a Namespace. Not
     * valid for {@linkplain Kind#isClusterWide kinds of the whole cluster}.
     */
    public NamespaceName namespaceName() {
        return new NamespaceName(kind == Kind.NAMESPACE ? name : namespace);
    }

    @Override
    public int compareTo(ObjectRef other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return kind.inNamespace() ? kind + "/" + namespace + "/" + name : kind + "/" + name;
    }
}
