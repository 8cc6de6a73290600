package io.hadron.core.model;

import org.jspecify.annotations.Nullable;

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
     * @param kafkaGroups whether the offsets of the source's Kafka groups are copied in any case
     * @param topic the source's topic if the link leads to Kafka; {@code stream} is then the
     *     mirror's own name
     * @param recordsOnly whether the link leaves out the consumers that no document names
     */
    record Linked(
            String link,
            QualifiedName stream,
            boolean kafkaGroups,
            @Nullable String topic,
            boolean recordsOnly)
            implements MirrorSpec {
        public Linked {
            link = ObjectName.plain(link).value();
        }

        public Linked(String link, QualifiedName stream) {
            this(link, stream, false);
        }

        public Linked(String link, QualifiedName stream, boolean kafkaGroups) {
            this(link, stream, kafkaGroups, null, false);
        }

        public Linked withRecordsOnly(boolean only) {
            return new Linked(link, stream, kafkaGroups, topic, only);
        }

        public boolean fromKafka() {
            return topic != null;
        }

        /** Returns the topic, or the stream as {@code namespace/name}. */
        public String sourceName() {
            return topic != null ? topic : stream.toString();
        }

        @Override
        public String source() {
            return sourceName() + " on the link " + link;
        }

        /** Part of a {@linkplain Spec#fingerprint fingerprint}. */
        @Override
        public String toString() {
            return "Linked[link=%s, stream=%s, kafkaGroups=%s%s]"
                    .formatted(
                            link,
                            stream,
                            kafkaGroups,
                            (topic == null ? "" : ", topic=" + topic)
                                    + (recordsOnly ? ", recordsOnly" : ""));
        }
    }

    /**
     * A backup that is being restored.
     *
     * @param tag names the point, so that a repeated restore resumes only its own work
     */
    record Restored(String tag) implements MirrorSpec {
        /** The only label of an object until its restore ends. Its value is the tag. */
        public static final String LABEL = "hadron/restoring";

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
