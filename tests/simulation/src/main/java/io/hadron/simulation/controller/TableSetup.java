package io.hadron.simulation.controller;

import io.hadron.core.model.Dedupe;
import io.hadron.core.model.ObjectId;

/**
 * The OutTable stream of a run.
 *
 * @param partition the control group of its partition
 * @param consumers the control group of its consumer controller
 * @param group its consumer group, which is ordered by key
 */
public record TableSetup(long partition, long consumers, ObjectId group, Dedupe.IdKind ids) {}
