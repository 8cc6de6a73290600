package io.hadron.simulation.controller;

import io.hadron.core.model.ObjectId;
import io.hadron.core.model.QualifiedName;

/**
 * The objects of a run with a pipeline. Its outputs go to its own input, which the same node leads,
 * and to the stream of dead letters, which another node may lead.
 *
 * @param input the control group of the input's partition
 * @param consumers the consumer controller that runs the pipeline
 * @param controller the control group of the transaction controller
 * @param watchers a consumer group that shares the log of the pipeline
 */
public record PipelineSetup(long input, long consumers, long controller, ObjectId watchers) {
    public static final QualifiedName PIPELINE = QualifiedName.parse("simulated/diamond");
    public static final QualifiedName INPUT = QualifiedName.parse("simulated/events");
    public static final QualifiedName LETTERS = QualifiedName.parse("simulated/letters");
}
