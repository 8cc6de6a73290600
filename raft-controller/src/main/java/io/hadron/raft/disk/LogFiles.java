package io.hadron.raft.disk;

import io.hadron.raft.ControllerStartException;
import io.hadron.raft.ControllerStartException.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * The files of the Raft log. Ratis shortens and deletes files while it loads them, so they are
 * checked before, without a write.
 */
final class LogFiles {
    private static final Pattern SEGMENT =
            Pattern.compile("log_(?:inprogress_[0-9]{1,18}|[0-9]{1,18}-[0-9]{1,18})");

    /** Ratis takes such a file, for example a backup, for a part of the log. */
    private static final String LOOKALIKE = "log_inprogress_[0-9]+\\..*";

    private static final String HIDDEN = "hidden-";

    private final Path dir;

    LogFiles(Path dir) {
        this.dir = dir;
    }

    /** The files with entries, oldest first. */
    List<Path> segments() throws IOException {
        return named(SEGMENT.pattern()).stream()
                .sorted(Comparator.comparingLong(LogFiles::firstIndex))
                .toList();
    }

    static boolean isOpen(Path segment) {
        return segment.getFileName().toString().startsWith("log_inprogress_");
    }

    static long firstIndex(Path segment) {
        String name = segment.getFileName().toString();
        return Long.parseLong(name.substring(name.lastIndexOf('_') + 1).split("-", -1)[0]);
    }

    /**
     * Refuses a log with damage that no power cut explains.
     *
     * @param applied the last entry in the metadata
     * @param jumped true if the metadata were fetched at that entry, so the log need not have it
     */
    void check(TermIndex applied, boolean jumped) throws IOException, ControllerStartException {
        List<Path> segments = segments();
        long last = -1;
        String broken = "";
        for (Path segment : segments) {
            long first = firstIndex(segment);
            TornEntry found = TornEntry.read(segment);
            if (found.isWhole() && found.lastIndex(first) < first && isOpen(segment)) {
                continue; // a file that was just begun
            }
            if (last >= 0 && first != last + 1) {
                throw damaged(
                        segment + " does not follow entry " + last + " of the controller's log");
            }
            last = found.lastIndex(first);
            boolean newest = segment.equals(segments.getLast());
            if (!found.isWhole()
                    && !(newest && isOpen(segment) && found.isTorn(first, applied.getIndex()))) {
                broken = segment + " is damaged after entry " + last;
                break;
            }
        }
        if (!segments.isEmpty() && last < applied.getIndex() && !jumped) {
            throw damaged(
                    "the controller's log lacks entry "
                            + applied.getIndex()
                            + " of term "
                            + applied.getTerm()
                            + ", which the metadata contains: it has entries "
                            + firstIndex(segments.getFirst())
                            + " to "
                            + last
                            + (broken.isEmpty() ? "" : "; " + broken));
        }
        if (!broken.isEmpty()) {
            throw damaged(broken);
        }
        long begin = segments.isEmpty() ? 0 : firstIndex(segments.getFirst());
        if (begin > Math.max(0, applied.getIndex()) && !jumped) {
            throw damaged("the metadata is missing or too old: the log begins at " + begin);
        }
    }

    static ControllerStartException damaged(String what) {
        return new ControllerStartException(
                Reason.DAMAGED,
                what
                        + "; restore log and metadata from one backup, or remove the node and add it anew");
    }

    /** Renames the files of other programs that Ratis would load. */
    void hideLookalikes() throws IOException {
        for (Path file : named(LOOKALIKE)) {
            Files.move(file, dir.resolve(HIDDEN + file.getFileName()));
        }
    }

    /** Gives these files their names back. Ratis lists the directory only at its start. */
    void showLookalikes() throws IOException {
        for (Path file : named(HIDDEN + LOOKALIKE)) {
            Files.move(file, dir.resolve(file.getFileName().toString().substring(HIDDEN.length())));
        }
    }

    private List<Path> named(String pattern) throws IOException {
        if (!Files.isDirectory(dir)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(dir)) {
            return files.filter(file -> file.getFileName().toString().matches(pattern)).toList();
        }
    }
}
