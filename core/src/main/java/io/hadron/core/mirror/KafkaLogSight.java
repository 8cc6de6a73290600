package io.hadron.core.mirror;

/**
 * The log of a Kafka partition, as its leader shows it at the start of an attempt. Kafka judges no
 * proof, so the link compares these facts with its copy. An unknown epoch or offset is -1.
 *
 * @param end the high watermark, which may fall for a moment after an election
 * @param foundEpoch the newest epoch of the log that is not above the copy's last one
 * @param epochEnd the end of that epoch; if the copy knows no epoch, the end of the whole log
 */
public record KafkaLogSight(long start, long end, int leaderEpoch, int foundEpoch, long epochEnd) {
    /**
     * Decides whether the log may still hold what the copy has.
     *
     * @param copyEpoch the leader epoch of the copy's last offset
     * @param identified whether a topic id rules out that the topic was created anew
     */
    public CopyInput.Verdict judge(
            long copyEnd, int copyEpoch, boolean identified, boolean compacted) {
        if (leaderEpoch >= 0 && leaderEpoch < copyEpoch) {
            // A deposed leader answers like this too, and a stop is final.
            return new CopyInput.Barred(
                    identified ? CopyState.UNREACHABLE : CopyState.DIVERGED,
                    "Kafka's leader has the epoch "
                            + leaderEpoch
                            + ", but the mirror has copied the epoch "
                            + copyEpoch
                            + (identified
                                    ? ": the broker is cut off, or Kafka was restored"
                                    : ": the topic was created anew"));
        }
        long reached = epochEnd >= 0 ? epochEnd : end;
        if (reached < copyEnd) {
            return diverged("from offset " + reached + " on", copyEnd);
        }
        // A replica that was filled from a compacted log may lack a whole epoch.
        if (foundEpoch >= 0 && foundEpoch < copyEpoch && !compacted) {
            return diverged("of the leader epoch " + copyEpoch, copyEnd);
        }
        return end < copyEnd
                ? new CopyInput.Barred(
                        CopyState.UNREACHABLE,
                        "Kafka's leader has not committed up to offset " + copyEnd + " yet")
                : new CopyInput.Admitted();
    }

    /** Returns true if an admitted log has confirmed the copy's last epoch. */
    public boolean confirms(int copyEpoch) {
        return copyEpoch >= 0 && foundEpoch == copyEpoch;
    }

    private static CopyInput.Barred diverged(String which, long copyEnd) {
        return new CopyInput.Barred(
                CopyState.DIVERGED,
                "Kafka has lost the records "
                        + which
                        + ", as after an unclean election; the mirror has them, and ends at "
                        + copyEnd);
    }
}
