package io.hadron.kafka.parity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.hadron.core.cluster.planner.KafkaGroupStream;
import io.hadron.fixtures.kafka.RealKafka;
import io.hadron.kafka.fixture.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends the same random sequences of requests, in all their versions, to a real Kafka and to
 * Hadron. The answers must be equal, except as {@link Difference} lists.
 *
 * <p>{@code -Dhadron.parity.seed=N} runs one seed, or {@code -Dhadron.parity.seeds} from there.
 * Each seed leaves its requests and answers in {@code target/parity}.
 */
class KafkaParityTest {
    private static final int STEPS = 60;
    private static final int SEEDS_OF_THE_BUILD = 8;
    private static final int SEEDS = 40;
    private static final int ROUND = 100;
    private static final Path TRANSCRIPTS = Path.of("target", "parity");

    /** No timer of Kafka fires during the test, and none of its writes waits for company. */
    private static final String[] KAFKA = {
        "broker.session.timeout.ms=3600000",
        "log.initial.task.delay.ms=86400000",
        "log.cleaner.backoff.ms=86400000",
        "offsets.retention.check.interval.ms=86400000",
        "offsets.commit.timeout.ms=120000",
        // Both brokers list the group of a refused commit after the next write to its partition.
        "offsets.topic.num.partitions=" + KafkaGroupStream.PARTITIONS,
        "transaction.max.timeout.ms=3600000",
        "max.incremental.fetch.session.cache.slots=100000",
        "controller.quorum.append.linger.ms=0",
        "group.coordinator.append.linger.ms=0"
    };

    @TempDir Path folder;

    @Test
    @Tag("slow")
    void answersDifferOnlyAsListed() throws Exception {
        Integer seed = Integer.getInteger("hadron.parity.seed");
        if (seed == null) {
            compare(0, SEEDS_OF_THE_BUILD);
        } else {
            compare(seed, Integer.getInteger("hadron.parity.seeds", 1));
        }
    }

    @Test
    @Tag("slow")
    @Tag("campaign")
    void theFirstSeedsMeetEachDifferenceAndSendEachRequest() throws Exception {
        BothBrokers both = compare(0, SEEDS);
        assertThat(both.seen)
                .as("differences that still occur")
                .containsExactly(Difference.values());
        assertThat(both.offered)
                .as("requests that no seed sends")
                .filteredOn(key -> !both.calls.containsKey(key))
                .allMatch(key -> key.name.matches("Sasl.*|.*Share.*"));
    }

    @Test
    @Tag("slow")
    @Tag("campaign")
    void furtherSeedsFindNoOtherDifference() {
        // New brokers for each round, since a node removes empty groups every ten minutes.
        assertAll(
                IntStream.range(0, Integer.getInteger("hadron.parity.rounds", 10))
                        .mapToObj(round -> () -> compare(SEEDS + round * ROUND, ROUND)));
    }

    /** {@code -Dhadron.rewrite=true} writes the table anew. */
    @Test
    void theGuideListsTheDifferences() throws IOException {
        Path guide = Path.of("../../docs/guide/kafka.md");
        String text = Files.readString(guide);
        int start = text.indexOf("| subject |", text.indexOf("## What differs"));
        int end = text.indexOf("\n\n", start) + 1;
        if (Boolean.getBoolean("hadron.rewrite")) {
            Files.writeString(
                    guide, text.substring(0, start) + Difference.table() + text.substring(end));
        } else {
            assertThat(text.substring(start, end)).isEqualTo(Difference.table());
        }
    }

    private BothBrokers compare(int firstSeed, int seeds) throws Exception {
        try (RealKafka broker = RealKafka.start(folder.resolve("from-" + firstSeed), KAFKA);
                TestCluster node = TestCluster.start(1);
                BrokerSide kafka = new BrokerSide(broker.port(1));
                BrokerSide hadron = new BrokerSide(node.node(1).kafkaPort())) {
            BothBrokers both = new BothBrokers(kafka, hadron);
            for (int seed = firstSeed; seed < firstSeed + seeds; seed++) {
                int attempt = 0;
                while (!run(both, seed, attempt)) {
                    assertThat(++attempt).as("time-outs of seed %d", seed).isLessThan(5);
                }
            }
            System.out.println("compared answers: " + both.calls);
            assertThat(both.faults)
                    .withFailMessage(
                            "see %s%n%s", TRANSCRIPTS, String.join("\n", both.faults.values()))
                    .isEmpty();
            return both;
        }
    }

    /** Returns false after a time-out. The mismatches before it still count. */
    private static boolean run(BothBrokers both, int seed, int attempt) throws IOException {
        Sequence run = new Sequence(both, seed, attempt);
        try {
            switch (seed % 4) {
                case 0 -> repeat(run, new TopicCalls(run)::step);
                case 1 -> records(run);
                case 2 -> transactions(run);
                default -> groups(run);
            }
        } catch (Sequence.Parted _) {
            run.transcript.add("The states differ from here on.");
        } catch (BrokerSide.TimedOut _) {
            return false;
        } catch (RuntimeException | AssertionError e) {
            throw new AssertionError("seed " + seed + " at " + run.transcript.getLast(), e);
        } finally {
            Files.write(
                    Files.createDirectories(TRANSCRIPTS).resolve(seed + ".txt"), run.transcript);
        }
        return true;
    }

    private static void records(Sequence run) {
        RecordCalls records = new RecordCalls(run);
        IdempotentCalls producer = new IdempotentCalls(run, records);
        repeat(run, records::step, records::step, producer::step);
        records.readAll();
        producer.outliveTheTopic();
        repeat(run, records::step, records::step, producer::step);
        records.readAll();
        new IdempotentCalls(run, records).skip();
    }

    private static void transactions(Sequence run) {
        RecordCalls records = new RecordCalls(run);
        TransactionCalls one = new TransactionCalls(run, records, "one");
        TransactionCalls two = new TransactionCalls(run, records, "two");
        GroupCalls group = new GroupCalls(run, records.topic);
        repeat(
                run,
                one::step,
                one::step,
                two::step,
                two::step,
                records::step,
                records::step,
                group::fetchOffsets);
        records.readAll();
    }

    private static void groups(Sequence run) {
        RecordCalls records = new RecordCalls(run);
        GroupCalls group = new GroupCalls(run, records.topic);
        repeat(run, group::step);
        records.recreate();
        group.fetchOffsets();
    }

    private static void repeat(Sequence run, Runnable... steps) {
        for (int i = 0; i < STEPS; i++) {
            run.dice.pick(steps).run();
        }
    }
}
