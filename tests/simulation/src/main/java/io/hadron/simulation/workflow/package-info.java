/**
 * The run with a workflow: random graphs, their clients, and the checks that compare the committed
 * log with a model.
 */
@NullMarked
package io.hadron.simulation.workflow;

import org.jspecify.annotations.NullMarked;
