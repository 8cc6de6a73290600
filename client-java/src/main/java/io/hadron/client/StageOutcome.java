package io.hadron.client;

import io.hadron.client.internal.text.TopicText;
import io.hadron.proto.ErrorCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The result of an attempt at a stage. Immutable. */
public sealed interface StageOutcome {
    /**
     * The stage is done. Its completion, its outputs and the stages that follow are one durable
     * step.
     *
     * @param outputs by name: each declared output, and no other
     */
    record Done(Map<String, Event> outputs, List<Notice> notices) implements StageOutcome {
        /** Copies the collections. */
        public Done {
            outputs = Collections.unmodifiableMap(new LinkedHashMap<>(outputs));
            notices = List.copyOf(notices);
        }

        /**
         * Adds an output. A CloudEvent without id or source gets those of the instance and the
         * stage.
         *
         * @throws IllegalArgumentException if the output was added before
         */
        public Done output(String name, Event event) {
            Map<String, Event> more = new LinkedHashMap<>(outputs);
            Checks.that(
                    more.put(name, Objects.requireNonNull(event)) == null,
                    "the output " + name + " is there already");
            return new Done(more, notices);
        }

        /**
         * Adds a topic message. It leaves once the stage is committed and its outputs are in their
         * streams. A crash may lose it.
         *
         * @throws HadronException.Invalid if the topic's name is malformed
         */
        public Done notice(String topic, Event event) {
            String problem = TopicText.problem(topic, false);
            if (problem != null) {
                throw HadronException.of(Fault.of(ErrorCode.INVALID_NAME, problem));
            }
            List<Notice> more = new ArrayList<>(notices);
            more.add(new Notice(topic, event));
            return new Done(outputs, more);
        }

        /** Adds a topic message of UTF-8 text. See {@link #notice(String, Event)}. */
        public Done notice(String topic, String text) {
            return notice(topic, Event.record(null, text));
        }
    }

    /** A topic message that leaves after a commit. */
    record Notice(String topic, Event event) {}

    /**
     * The attempt has failed.
     *
     * @param delay before the next attempt, up to 7 days; null = the stage's back-off
     * @param reason for the timeline; cut after 200 characters
     */
    record RetryLater(@Nullable Duration delay, String reason) implements StageOutcome {
        /** Refuses a negative delay. */
        public RetryLater {
            if (delay != null) {
                Checks.notNegative("delay", delay);
            }
        }
    }

    /**
     * The stage is given up: it is parked, or its event goes to the pipeline's dead-letter stream.
     *
     * @param reason for the timeline; cut after 200 characters
     */
    record Reject(String reason) implements StageOutcome {}

    /** The stage is done. Add its outputs with {@link Done#output}. */
    static Done done() {
        return new Done(Map.of(), List.of());
    }

    /**
     * The attempt has failed; the next one follows after this delay, if the stage has attempts
     * left.
     */
    static StageOutcome retryLater(Duration delay) {
        return new RetryLater(delay, "the handler asked for a retry");
    }

    /** The attempt has failed; the next one follows after the stage's back-off. */
    static StageOutcome retryLater(String reason) {
        return new RetryLater(null, reason);
    }

    /** The stage is given up, whatever attempts it has left. */
    static StageOutcome reject(String reason) {
        return new Reject(reason);
    }
}
