/**
 * A naive model of workflows. It follows the section "Workflows" of {@code
 * docs/internals/pipelines.md}, and shares no logic with the machine. It keeps names and values,
 * and searches lists.
 */
@NullMarked
package io.hadron.simulation.workflow.model;

import org.jspecify.annotations.NullMarked;
