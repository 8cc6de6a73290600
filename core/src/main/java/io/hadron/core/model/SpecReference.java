package io.hadron.core.model;

/**
 * An object that a spec names.
 *
 * @param field the path below {@code spec}
 */
public record SpecReference(String field, Use use, ObjectRef target) {
    public enum Use {
        READS,
        WRITES,
        /** The target is no stream. */
        NEEDS
    }

    static SpecReference reads(String field, ObjectRef self, ObjectName stream) {
        return new SpecReference(
                field, Use.READS, ObjectRef.stream(self.qualified().sibling(stream)));
    }

    static SpecReference writes(String field, ObjectRef self, ObjectName stream) {
        return writes(field, self.qualified().sibling(stream));
    }

    static SpecReference writes(String field, QualifiedName stream) {
        return new SpecReference(field, Use.WRITES, ObjectRef.stream(stream));
    }

    static SpecReference needs(String field, ObjectRef target) {
        return new SpecReference(field, Use.NEEDS, target);
    }

    public boolean isWritten() {
        return use == Use.WRITES;
    }
}
