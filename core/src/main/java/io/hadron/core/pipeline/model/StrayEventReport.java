package io.hadron.core.pipeline.model;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import java.util.List;

/**
 * Records of one kind that have missed their purpose, with the details of the last one.
 *
 * @param atMs the wall time at which the last one was noticed
 */
public record StrayEventReport(
        Kind kind, long count, String key, String type, String producer, long atMs) {
    /** Stored by position. */
    static final List<Kind> KINDS =
            List.of(
                    Kind.UNCLAIMED,
                    Kind.KEYLESS,
                    Kind.UNTYPED,
                    Kind.TWIN,
                    Kind.LATE,
                    Kind.OVERFLOW,
                    Kind.OLD_REVISION);

    public enum Kind {
        /** No instance of any partition took an awaited event. */
        UNCLAIMED,
        /** An awaited event has no key. */
        KEYLESS,
        /** A record has no type, and an instance of its key lacks an event. */
        UNTYPED,
        /** A trigger has evaded {@code unique}, because it lies in another partition. */
        TWIN,
        /**
         * The wait of an event has ended in this round. This kind and the next ones have an
         * instance's offset as key.
         */
        LATE,
        /** The queue of a wait is full. */
        OVERFLOW,
        /** The newest revision does not fit an instance between two rounds. The type says why. */
        OLD_REVISION
    }

    public StrayEventReport {
        key = TimelineNote.shorten(key);
        type = TimelineNote.shorten(type);
        producer = TimelineNote.shorten(producer);
    }

    /** Adds later records of the same kind. */
    public StrayEventReport then(StrayEventReport later) {
        return new StrayEventReport(
                kind, count + later.count, later.key, later.type, later.producer, later.atMs);
    }

    public void write(ByteWriter out) {
        PipelineLogCodec.numbers(out, KINDS.indexOf(kind), count);
        out.writeText(key);
        out.writeText(type);
        out.writeText(producer);
        out.writeSigned(atMs);
    }

    public static StrayEventReport read(ByteReader in) {
        return new StrayEventReport(
                EntryEnums.read(in, KINDS),
                in.readNumber(),
                in.readText(),
                in.readText(),
                in.readText(),
                in.readSigned());
    }
}
