package io.hadron.core.model;

/** The name of a namespace: 1-63 characters of {@code a-z 0-9 -}, with no hyphen at either end. */
public record NamespaceName(String value) implements Comparable<NamespaceName> {
    /** The default namespace. It always exists and cannot be removed. */
    public static final NamespaceName DEFAULT = new NamespaceName("default");

    private static final String SYSTEM_NAME = "_hadron";

    /** The namespace of the broker's own objects. Documents cannot name it. */
    public static final NamespaceName SYSTEM = new NamespaceName(SYSTEM_NAME);

    public NamespaceName {
        String problem = value.equals(SYSTEM_NAME) ? null : Names.namespaceProblem(value);
        if (problem != null) {
            throw new IllegalArgumentException("namespace " + Names.quoted(value) + ": " + problem);
        }
    }

    @Override
    public int compareTo(NamespaceName other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
