package io.hadron.system.survive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.cli.CliRun;
import io.hadron.cli.HadronCli;
import io.hadron.client.HadronClient;
import io.hadron.client.Message;
import io.hadron.client.Outcome;
import io.hadron.client.Subscription;
import io.hadron.client.admin.ObjectRef;
import io.hadron.fixtures.node.RealNode;
import io.hadron.launch.Jvm;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Takes twenty points of examples/bank while nodes, the teller and the backup are killed. In each
 * restored point, the bookings must match exactly the acknowledged transfers.
 */
@Tag("slow")
@Tag("campaign")
@Timeout(1800)
class BankBackupTest {
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final int POINTS = 20;

    @TempDir private Path folder;
    private final List<Process> processes = new ArrayList<>();

    @Test
    void everyPointRestoresToTheRightBalances() throws Exception {
        assertThat(
                        ToolProvider.getSystemJavaCompiler()
                                .run(
                                        null,
                                        null,
                                        null,
                                        "-proc:none",
                                        "-cp",
                                        System.getProperty("java.class.path"),
                                        "-d",
                                        folder.toString(),
                                        "../../examples/bank/Bank.java"))
                .isZero();
        try (RealCluster cluster = RealCluster.start(folder, 3);
                HadronClient client = cluster.connect()) {
            takePoints(cluster, client);
        } finally {
            processes.forEach(BankBackupTest::kill);
        }
        succeed(CliRun.offline().run("backup", "verify", destination()));
        List<Integer> booked = new ArrayList<>();
        try (RealNode target = new RealNode(folder.resolve("target")).start()) {
            for (JsonNode point : points()) {
                succeed(
                        CliRun.at(target.url())
                                .run(
                                        "backup",
                                        "restore",
                                        destination(),
                                        "--at",
                                        point.path("time").asText(),
                                        "--replicas",
                                        "1",
                                        "--timeout",
                                        "2m"));
                try (HadronClient client = HadronClient.connect(target.url())) {
                    booked.add(audit(client));
                    client.admin()
                            .delete(
                                    List.of(
                                            new ObjectRef("Group", "default", "tellers"),
                                            new ObjectRef("Stream", "default", "transfers"),
                                            new ObjectRef("Stream", "default", "bookings")),
                                    true);
                }
            }
        }
        System.out.println("bookings in each point: " + booked);
        assertThat(booked).hasSizeGreaterThanOrEqualTo(POINTS).isSorted();
        assertThat(Set.copyOf(booked))
                .as("the teller worked between the points")
                .hasSizeGreaterThan(POINTS / 4);
    }

    private void takePoints(RealCluster cluster, HadronClient client) throws Exception {
        String url = "hadron://" + cluster.addresses();
        assertThat(start("Bank", "open", url, "30000").waitFor()).isZero();
        for (int round = 0; round < 4; round++) {
            long lag = client.admin().group("tellers").lag();
            Process teller = start("Bank", "teller", url);
            await().atMost(PATIENCE)
                    .until(() -> client.admin().group("tellers").lag() < Math.max(1, lag));
            int before = round == 0 ? 0 : points().size();
            Process backup =
                    start(
                            HadronCli.class.getName(),
                            "backup",
                            "run",
                            destination(),
                            "--every",
                            "500ms",
                            "--url",
                            url);
            awaitPoints(backup, before + 2);
            RealNode victim = cluster.node(1 + round % 3);
            victim.kill();
            awaitPoints(backup, before + POINTS / 4);
            kill(backup);
            kill(teller);
            victim.start();
            cluster.awaitWell();
        }
    }

    private void awaitPoints(Process backup, int count) {
        await().atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(300))
                .failFast("the backup has ended", () -> !backup.isAlive())
                .until(() -> points().size() >= count);
    }

    private List<JsonNode> points() {
        return CliRun.offline().run("backup", "list", destination(), "-o", "ndjson").lines();
    }

    /** Returns the number of bookings. */
    private static int audit(HadronClient client) {
        Set<String> unfinished = ConcurrentHashMap.newKeySet();
        try (Subscription _ =
                client.subscription("transfers")
                        .group("tellers")
                        .handle(transfer -> {
                            unfinished.add(transfer.partition() + "/" + transfer.offset());
                            return Outcome.ack();
                        })) {
            Streams.awaitDrained(client, "tellers");
        }
        List<String> expected = new ArrayList<>();
        List<Message> transfers = Streams.everything(client, "transfers");
        for (Message transfer : transfers) {
            if (!unfinished.contains(transfer.partition() + "/" + transfer.offset())) {
                String[] fromToAmount = transfer.valueText().split(" ", 3);
                expected.add(fromToAmount[0] + " -" + fromToAmount[2]);
                expected.add(fromToAmount[1] + " " + fromToAmount[2]);
            }
        }
        List<String> bookings =
                Streams.everything(client, "bookings").stream()
                        .map(booking -> booking.keyText() + " " + booking.valueText())
                        .sorted()
                        .toList();
        assertThat(transfers).hasSize(30_000);
        assertThat(bookings).hasSameSizeAs(expected).isEqualTo(expected.stream().sorted().toList());
        return bookings.size();
    }

    private Process start(String main, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(Jvm.program("java")));
        command.addAll(
                Jvm.frugalFlags(
                        "-Xmx256m",
                        "-cp",
                        System.getProperty("java.class.path") + File.pathSeparator + folder));
        command.add(main);
        command.addAll(List.of(arguments));
        processes.add(
                new ProcessBuilder(command)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start());
        return processes.getLast();
    }

    private static void kill(Process process) {
        process.destroyForcibly().onExit().join();
    }

    private static void succeed(CliRun run) {
        assertThat(run.code()).as(run.err()).isZero();
    }

    private String destination() {
        return folder.resolve("backup").toString();
    }
}
