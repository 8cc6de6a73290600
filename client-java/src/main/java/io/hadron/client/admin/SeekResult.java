package io.hadron.client.admin;

import java.util.List;

/**
 * The result of a seek.
 *
 * @param group the group at its new position
 * @param keptDelayed delayed messages before that position, which come when they are due
 * @param warnings for people: messages that the group skips although it had not finished them
 */
public record SeekResult(GroupInfo group, long keptDelayed, List<String> warnings) {
    public SeekResult {
        warnings = List.copyOf(warnings);
    }
}
