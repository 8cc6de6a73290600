package io.hadron.harness.soak.load;

import io.hadron.client.HadronClient;
import io.hadron.client.Message;
import io.hadron.harness.cluster.ClusterOptions;
import io.hadron.harness.cluster.ProcessCluster;
import io.hadron.harness.scenario.Operator;
import io.hadron.harness.soak.result.Entry;
import io.hadron.harness.workload.FlowLoad;
import io.hadron.harness.workload.MirrorChecker.Placed;
import io.hadron.launch.FileTrees;
import io.hadron.proto.batch.CallHeader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Takes a backup amid the faults of each epoch, and verifies it. Some are restored into a new
 * cluster.
 */
final class Backups implements Load {
    private static final int RESTORE_EVERY = 8;
    private static final int UNAVAILABLE = 5;

    private final Site site;
    private final String destination;
    private final Operator operator;

    /** The records that were committed before the backup began, by stream. */
    private final Map<String, List<Placed>> owed = new TreeMap<>();

    private CountDownLatch hurry = new CountDownLatch(1);
    private @Nullable Thread saving;
    private volatile boolean saved;
    private int epochs;

    Backups(Site site) throws IOException {
        this.site = site;
        destination = site.folder("backup").toString();
        operator =
                new Operator(site.cluster(), site.folder("backup-commands"), Site.COMMAND_PATIENCE);
    }

    @Override
    public String name() {
        return "backups";
    }

    @Override
    public void begin(Epoch epoch) {
        epochs = epoch.number();
        saved = false;
        hurry = new CountDownLatch(1);
        saving =
                site.log()
                        .start(
                                name(),
                                () -> {
                                    var _ =
                                            hurry.await(
                                                    new Random(epoch.seed()).nextInt(20, 150),
                                                    TimeUnit.SECONDS);
                                    site.await(() -> "no backup succeeds", this::save);
                                    saved = true;
                                });
    }

    private boolean save() throws Exception {
        site.streams().forEach(stream -> owed.put(stream, committed(site.client(), stream)));
        int code =
                operator.hadronOrFailWith(
                        "without the unavailable stream",
                        List.of(0, UNAVAILABLE),
                        "backup",
                        "run",
                        destination,
                        "--full-every",
                        "10m",
                        "--keep",
                        "5m");
        site.trace("backup run ends with " + code);
        return code == 0;
    }

    private static List<Placed> committed(HadronClient client, String stream) {
        return committed(client, stream, _ -> true);
    }

    private static List<Placed> committed(
            HadronClient client, String stream, Predicate<Message> wanted) {
        List<Placed> records = new ArrayList<>();
        FlowLoad.read(
                client,
                stream,
                record -> {
                    if (wanted.test(record)) {
                        records.add(Placed.of(record));
                    }
                });
        return records;
    }

    @Override
    public long progress() {
        return saved ? 1 : 0;
    }

    @Override
    public boolean isContinuous() {
        return false;
    }

    @Override
    public void stop() throws InterruptedException {
        hurry.countDown();
        Objects.requireNonNull(saving).join();
    }

    @Override
    public long judge() throws Exception {
        Site.run(operator, "backup", "verify", destination);
        if (isRestoreDue()) {
            restore();
        }
        return progress();
    }

    private boolean isRestoreDue() {
        return epochs % RESTORE_EVERY == 2;
    }

    @Override
    public void finish() throws Exception {
        if (!isRestoreDue()) {
            restore();
        }
    }

    private void restore() throws Exception {
        Path folder = site.folder("restored");
        long compared = 0;
        String tier = site.folder("restored/tier").toAbsolutePath().toString();
        ClusterOptions options = ClusterOptions.direct(1).withKafka().with("HADRON_TIER_URL", tier);
        try (var cluster = new ProcessCluster(options, folder)) {
            cluster.start();
            var restorer = new Operator(cluster, folder, Site.COMMAND_PATIENCE);
            Site.run(restorer, "backup", "restore", destination, "--replicas", "1", "--keep-all");
            try (HadronClient client = Site.connect(cluster)) {
                for (var stream : owed.entrySet()) {
                    List<Placed> restored = committed(client, stream.getKey());
                    List<Placed> allowed = committed(site.client(), stream.getKey());
                    allowed.addAll(committed(client, stream.getKey(), Backups::isOwnWork));
                    site.report(
                            "the restored " + stream.getKey(),
                            differences(stream.getValue(), restored, allowed));
                    compared += restored.size();
                }
                site.checkRestored(client);
            }
        }
        site.log().throwIfFailed();
        site.log().add(Entry.Kind.JUDGED, "restored records", epochs, compared);
        FileTrees.delete(folder);
    }

    /**
     * A restored cluster sends open calls and cancellations again. A child that is cancelled only
     * then has an end event with another time.
     */
    private static boolean isOwnWork(Message record) {
        return record.header(CallHeader.NAME) != null || Rounds.isEndOfCancelledChild(record);
    }

    /**
     * A restore must have each record from before the backup at its place, and nothing that the
     * source lacks afterwards. The latter compares values, since a restored pipeline places its
     * pending outputs itself.
     */
    static List<String> differences(
            List<Placed> before, List<Placed> restored, List<Placed> after) {
        List<String> found = new ArrayList<>();
        Set<Placed> present = Set.copyOf(restored);
        before.stream()
                .filter(record -> !present.contains(record))
                .forEach(record -> found.add("missing " + record));
        Map<String, Integer> unused = new HashMap<>();
        after.forEach(record -> unused.merge(record.value(), 1, Integer::sum));
        for (Placed record : restored) {
            if (unused.merge(record.value(), -1, Integer::sum) < 0) {
                found.add("surplus " + record);
            }
        }
        return found;
    }
}
