package io.hadron.simulation.workflow.model;

import io.hadron.core.model.PipelineSpec;
import io.hadron.core.model.QualifiedName;
import java.util.List;
import java.util.Map;

/** Knows what clients did, and hears what the model expects. */
public interface Witness {
    PipelineSpec revision(long number);

    /** Returns the committed events of the input, in order. */
    List<Mail> events();

    /**
     * Returns an event that the pipeline has read. A transaction commits before its marker is in
     * the input.
     */
    Mail read(long offset);

    /** Returns the committed end of the input. */
    long inputEnd();

    /** Tells whether every clock was before this time when the event became readable. */
    boolean cameBefore(Mail mail, long wallMs);

    /** Tells whether any clock has reached this time. */
    boolean hasCome(long wallMs);

    void began(TaskId task, TaskInputs inputs);

    void completed(TaskId task, Map<String, List<String>> outputs);

    void expect(QualifiedName stream, String value);

    void reached(Turn turn);
}
