package io.hadron.ddl;

import io.hadron.core.cluster.document.ChangeSet;

/** Limits of the parser. They are checked before memory is allocated. */
final class DdlLimits {
    /** Total size of all files, in bytes of UTF-8. */
    static final int MAX_BYTES = 4 << 20;

    static final int MAX_DOCUMENTS = ChangeSet.MAX_OBJECTS;

    /**
     * Document separators, including those of empty documents, because each separator starts a new
     * parser.
     */
    static final int MAX_SEPARATORS = 2 * MAX_DOCUMENTS;

    /** Files in one change set. */
    static final int MAX_FILES = 1_000;

    /** Nesting of mappings and lists. */
    static final int MAX_DEPTH = 16;

    /** Scalars, mappings and lists in one document. */
    static final int MAX_PARTS = 20_000;

    /** Longest single text, in characters. */
    static final int MAX_SCALAR = 10_000;

    /** The number of problems that are listed. Further problems are only counted. */
    static final int MAX_PROBLEMS = 1_000;

    private DdlLimits() {}
}
