package io.hadron.operations.group;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;

/**
 * A group after a seek.
 *
 * @param keptDelayed the delayed messages before the new position that still come when they are due
 * @param warnings consequences of the seek, for people
 */
public record MovedGroup(
        @JsonUnwrapped GroupDetails group, long keptDelayed, List<String> warnings) {}
