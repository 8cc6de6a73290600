package io.hadron.cli.data;

import io.hadron.cli.output.RowStream;
import io.hadron.cli.session.CliCommand;
import io.hadron.cli.session.ExitCode;
import io.hadron.cli.session.Session;
import io.hadron.client.Message;
import io.hadron.client.ReaderBuilder;
import io.hadron.client.StartAt;
import io.hadron.client.admin.PartitionOffsets;
import io.hadron.operations.FailureKind;
import io.hadron.operations.OperationFailure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "peek",
        description = {
            "Show records without consuming them. Ends at the end of the stream.",
            "hadron peek orders; hadron peek orders --last 5; hadron peek orders --from 15m"
        })
public final class PeekCommand extends CliCommand {
    private static final int MOST_LAST = 10_000;

    @Parameters(index = "0", paramLabel = "STREAM", description = "[NAMESPACE/]NAME")
    private String stream = "";

    @Option(
            names = "--from",
            paramLabel = Starts.LABEL,
            defaultValue = "first",
            description = "Where to start (default: first).")
    private String from = "first";

    @Option(
            names = {"-p", "--partition"},
            paramLabel = "N",
            description = "Only this partition.")
    private @Nullable Integer partition;

    @Option(
            names = {"--count", "--limit"},
            paramLabel = "N",
            defaultValue = "10",
            description = "Number of records to show (default: 10).")
    private long count = 10;

    @Option(names = "--last", paramLabel = "N", description = "Show the newest N records instead.")
    private @Nullable Integer last;

    @Mixin private RecordForm form = new RecordForm();

    /** The number of records that were left out, by their open transaction. */
    private final Map<String, Integer> undecided = new ConcurrentSkipListMap<>();

    @Override
    protected int run(Session session) {
        if (count < 1 || (last != null && (last < 1 || last > MOST_LAST))) {
            throw OperationFailure.usage(
                    "--count must be at least 1, --last 1 to " + MOST_LAST, "hadron peek --help");
        }
        String name = session.stream(stream);

        try (RowStream rows = form.open(session)) {
            if (last == null) {
                StartAt start = Starts.parse(session, "--from", from);
                Starts.check(session, "--from", start, name);
                List<PartitionOffsets> offsets = offsets(session, name, start);
                Backlog.read(
                        session,
                        name,
                        reader(session, name, start, undecided),
                        offsets,
                        message -> {
                            form.write(rows, message);
                            return rows.written() < count;
                        });
            } else {
                newest(session, name, last).forEach(message -> form.write(rows, message));
            }
        }
        undecided.forEach((id, records) ->
                session.say(
                        "Left out "
                                + records
                                + (records == 1 ? " undecided record" : " undecided records")
                                + " of the open transaction "
                                + id
                                + "."));
        return ExitCode.OK;
    }

    private static ReaderBuilder reader(
            Session session, String name, StartAt start, Map<String, Integer> skipped) {
        return session.client()
                .reader(name)
                .from(start)
                .skipUndecided((id, records) -> skipped.merge(id, records, Integer::sum));
    }

    private List<PartitionOffsets> offsets(Session session, String name, StartAt start) {
        List<PartitionOffsets> all = session.admin().offsets(name, start);
        if (partition == null) {
            return all;
        }
        List<PartitionOffsets> one =
                all.stream().filter(offsets -> offsets.partition() == partition).toList();
        if (one.isEmpty()) {
            throw new OperationFailure(
                    FailureKind.NOT_FOUND,
                    name + " has no partition " + partition,
                    "its partitions are 0 to " + (all.size() - 1));
        }
        return one;
    }

    /** Returns the newest records of all partitions, sorted by time. */
    private List<Message> newest(Session session, String name, int most) {
        List<Message> found = new ArrayList<>();
        for (PartitionOffsets offsets : offsets(session, name, StartAt.latest())) {
            found.addAll(newest(session, name, offsets, most));
        }
        found.sort(
                Comparator.comparingLong(Message::timestamp)
                        .thenComparingInt(Message::partition)
                        .thenComparingLong(Message::offset));
        return found.subList(Math.max(0, found.size() - most), found.size());
    }

    /**
     * Returns the newest records of one partition. Some offsets hold no record, so it looks further
     * back until it has found enough.
     */
    private List<Message> newest(Session session, String name, PartitionOffsets offsets, int most) {
        List<Message> found = List.of();
        long first = offsets.committedEnd();
        Map<String, Integer> skipped = Map.of();
        for (long span = most; found.size() < most && first > offsets.lowMark(); span *= 2) {
            first = Math.max(offsets.lowMark(), offsets.committedEnd() - span);
            List<Message> there = new ArrayList<>();
            skipped = new ConcurrentSkipListMap<>();
            Backlog.read(
                    session,
                    name,
                    reader(session, name, StartAt.offset(first), skipped),
                    List.of(offsets(offsets, first)),
                    there::add);
            found = there;
        }
        skipped.forEach((id, records) -> undecided.merge(id, records, Integer::sum));
        return found.subList(Math.max(0, found.size() - most), found.size());
    }

    private static PartitionOffsets offsets(PartitionOffsets of, long first) {
        return new PartitionOffsets(of.partition(), first, of.lowMark(), of.committedEnd());
    }
}
