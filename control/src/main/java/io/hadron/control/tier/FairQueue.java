package io.hadron.control.tier;

import io.hadron.control.share.Team;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Teams take turns, and so do the streams within a team. */
final class FairQueue<T> {
    private final LinkedHashMap<Team, LinkedHashMap<String, LinkedHashSet<T>>> teams =
            new LinkedHashMap<>();

    void add(Team team, String stream, T item) {
        teams.computeIfAbsent(team, _ -> new LinkedHashMap<>())
                .computeIfAbsent(stream, _ -> new LinkedHashSet<>())
                .add(item);
    }

    @Nullable T peek() {
        return teams.isEmpty()
                ? null
                : teams.firstEntry().getValue().firstEntry().getValue().getFirst();
    }

    /** Removes the item that {@link #peek} returns. */
    void remove() {
        var team = teams.pollFirstEntry();
        var stream = team.getValue().pollFirstEntry();
        stream.getValue().removeFirst();
        if (!stream.getValue().isEmpty()) {
            team.getValue().put(stream.getKey(), stream.getValue());
        }
        if (!team.getValue().isEmpty()) {
            teams.put(team.getKey(), team.getValue());
        }
    }

    int size(Team team, String stream) {
        var streams = teams.get(team);
        Set<T> items = streams == null ? null : streams.get(stream);
        return items == null ? 0 : items.size();
    }
}
