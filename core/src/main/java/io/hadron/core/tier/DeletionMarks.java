package io.hadron.core.tier;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Decides which deleted packs of a partition have stayed for {@code tier.deleteAfter}. A mark is a
 * file whose name says that the offsets below a {@code first} were deleted at a time. Marks lie in
 * the tier, so the wait outlasts leaders and restarts. Those from before the last claim may be
 * another cluster's, and count for nothing.
 *
 * @param ripeEnd the packs that end at or below this offset may go
 * @param added the mark to write, if any
 * @param outdated the marks to delete
 * @param nextMs when another decision is due; {@link Long#MAX_VALUE} = only after a new deletion
 */
public record DeletionMarks(
        long ripeEnd, @Nullable String added, List<String> outdated, long nextMs) {
    /** A wait has at most this many marks, so a pack may stay longer by this part of it. */
    public static final int STEPS = 32;

    private static final Pattern NAME =
            Pattern.compile(".*/(\\d{1,10})-(\\d{1,18})-([0-8]?\\d{1,18})\\.mark");

    private record Mark(String file, long timeMs, long first) {}

    /**
     * Returns the folder of a partition's marks. It lies in that of the stream, beside the packs.
     */
    public static String folder(String partitionFolder) {
        return partitionFolder.substring(0, partitionFolder.length() - 1) + "-deleted/";
    }

    /**
     * @param files as listed in the {@link #folder}
     * @param claims see {@link TierToken#claimsIn}
     */
    public static DeletionMarks of(
            String folder, List<String> files, long claims, long first, long nowMs, long waitMs) {
        long stepMs = waitMs / STEPS;
        List<String> outdated = new ArrayList<>();
        List<Mark> marks = new ArrayList<>();
        for (String file : files) {
            Matcher name = NAME.matcher(file);
            if (name.matches()) {
                long timeMs = Long.parseLong(name.group(2));
                // A mark far in the future comes from a wrong clock.
                if (Long.parseLong(name.group(1)) == claims && timeMs <= nowMs + waitMs) {
                    marks.add(new Mark(file, timeMs, Long.parseLong(name.group(3))));
                } else {
                    outdated.add(file);
                }
            }
        }
        long ripe = 0;
        long marked = 0;
        long markFromMs = nowMs;
        long nextMs = Long.MAX_VALUE;
        for (Mark mark : marks) {
            marked = Math.max(marked, mark.first);
            markFromMs = Math.max(markFromMs, mark.timeMs + stepMs);
            if (mark.timeMs + waitMs <= nowMs) {
                ripe = Math.max(ripe, mark.first);
            } else {
                nextMs = Math.min(nextMs, mark.timeMs + waitMs);
            }
        }
        // The last ripe mark stays for late uploads, and tells the next leader that none is owed.
        for (Mark mark : marks) {
            if (mark.first < ripe) {
                outdated.add(mark.file);
            }
        }
        boolean adds = marked < first && markFromMs == nowMs;
        if (marked < first) {
            nextMs = Math.min(nextMs, adds ? nowMs + waitMs : markFromMs);
        }
        return new DeletionMarks(
                Math.min(first, ripe),
                adds ? folder + claims + "-" + nowMs + "-" + first + ".mark" : null,
                List.copyOf(outdated),
                nextMs);
    }
}
