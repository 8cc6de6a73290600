package io.hadron.client.internal.admin;

import io.hadron.client.admin.GroupInfo;
import io.hadron.client.admin.SeekResult;
import io.hadron.proto.wire.SeekReport;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;

/** Collects the reports of the partitions about one seek. */
final class SeekResults {
    private final List<SeekReport> reports = new ArrayList<>();
    private final List<Integer> older = new ArrayList<>();

    /** Takes the answer of a partition. It is empty if the leader is an older build. */
    void add(int partition, List<SeekReport> answer) {
        reports.addAll(answer);
        if (answer.isEmpty()) {
            older.add(partition);
        }
    }

    SeekResult of(GroupInfo group) {
        List<String> warnings = new ArrayList<>();
        warn(
                warnings,
                SeekReport::getDroppedDelayed,
                "delayed messages that are not due are dropped");
        warn(
                warnings,
                SeekReport::getUnread,
                "skipped offsets could not be searched for delays; delayed messages among them are dropped");
        warn(
                warnings,
                SeekReport::getUnfinished,
                "messages before the new position were in flight or waiting; they do not come again");
        warn(
                warnings,
                SeekReport::getUndecided,
                "records of open transactions lie before the new position; the group does not get them after the commit");
        warn(
                warnings,
                SeekReport::getLocked,
                "acks in open transactions have lost their effect; messages from the new position on come again, even if the transaction commits");
        if (!older.isEmpty()) {
            warnings.add(
                    "the leaders of the partitions "
                            + older
                            + " run an older version, which drops the delayed messages before the new position");
        }
        return new SeekResult(group, sum(SeekReport::getKeptDelayed), warnings);
    }

    private void warn(List<String> warnings, ToLongFunction<SeekReport> figure, String text) {
        long count = sum(figure);
        if (count > 0) {
            warnings.add(count + " " + text);
        }
    }

    private long sum(ToLongFunction<SeekReport> figure) {
        return reports.stream().mapToLong(figure).sum();
    }
}
