package io.hadron.core.model;

/**
 * The origin of a mirror's records. A stream is a mirror from its creation until its promotion, and
 * never again.
 */
public sealed interface MirrorSpec {
    /** Names the origin in a message. */
    String source();

    /**
     * A stream of a link's source. The partitions and the record size follow that stream.
     *
     * @param kafkaGroups whether the offsets of the source's Kafka groups are copied too
     */
    record Linked(String link, QualifiedName stream, boolean kafkaGroups) implements MirrorSpec {
        public Linked {
            link = ObjectName.plain(link).value();
        }

        public Linked(String link, QualifiedName stream) {
            this(link, stream, false);
        }

        @Override
        public String source() {
            return stream + " on the link " + link;
        }
    }

    /**
     * A backup that is being restored.
     *
     * @param tag names the point, so that a repeated restore resumes only its own work
     */
    record Restored(String tag) implements MirrorSpec {
        public static final int MAX_TAG = 500;

        public Restored {
            Range.check("length of the text", tag.length(), 1, MAX_TAG);
        }

        @Override
        public String source() {
            return "the backup " + tag;
        }
    }
}
