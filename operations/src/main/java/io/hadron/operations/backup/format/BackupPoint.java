package io.hadron.operations.backup.format;

import java.time.Instant;
import java.util.List;

/**
 * A point of a backup.
 *
 * @param point its number, from 1 through all chains of the destination
 * @param time the moment that it holds
 * @param full false if it rests on earlier points
 * @param bytes the size of the files that it has added
 * @param streams the saved streams, without those of connectors, jobs and plugins
 * @param format the version of its files
 * @param featureLevel of the saved cluster; 0 = unknown, and below 14
 * @param instances the open instances whose state it has
 * @param heldMs commits and outputs have waited for the cut at most this long
 * @param missing each part that it lacks, with the reason
 */
public record BackupPoint(
        long point,
        Instant time,
        boolean full,
        long bytes,
        long streams,
        int format,
        int featureLevel,
        long instances,
        long heldMs,
        List<String> missing) {

    /** Returns the point with the figures of a restored part. */
    public BackupPoint withFigures(long bytes, long streams, long instances) {
        return new BackupPoint(
                point,
                time,
                full,
                bytes,
                streams,
                format,
                featureLevel,
                instances,
                heldMs,
                missing);
    }
}
