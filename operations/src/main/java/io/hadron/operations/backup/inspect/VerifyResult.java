package io.hadron.operations.backup.inspect;

import io.hadron.operations.Json;
import io.hadron.operations.backup.format.BadFile;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of checking a backup.
 *
 * @param ok whether all files are intact, and the last checked point is complete
 * @param points the number of checked points
 * @param bytes their size
 * @param problems the bad files
 * @param incomplete the number of points that lack something which their run should have saved
 */
public record VerifyResult(
        boolean ok, long points, long bytes, List<Damage> problems, long incomplete) {

    /**
     * A bad file.
     *
     * @param file its name below the destination
     * @param reason missing, damaged, foreign or newer
     * @param problem the fault in words
     * @param firstPoint the first affected point; null if the file belongs to no chain
     * @param lastPoint the last affected point
     */
    public record Damage(
            String file,
            String reason,
            String problem,
            @Nullable Long firstPoint,
            @Nullable Long lastPoint) {

        static Damage of(BadFile file, @Nullable Long firstPoint, @Nullable Long lastPoint) {
            return new Damage(
                    file.file(),
                    Json.word(file.reason()),
                    String.valueOf(file.getMessage()),
                    firstPoint,
                    lastPoint);
        }
    }
}
