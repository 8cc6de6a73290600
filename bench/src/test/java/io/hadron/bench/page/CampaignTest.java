package io.hadron.bench.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CampaignTest {
    private static final Origin ORIGIN =
            new Origin("2020-01-01", "abcdef12", "a machine", true, false);
    private static final Sample SAMPLE = new Sample("broker", Map.of(Detail.P99, 2.0));

    @TempDir Path dir;

    @Test
    void sidesTakeTurnsAndAFailedRunIsContinuedFromTheFile() throws IOException {
        StringBuilder order = new StringBuilder();
        Campaign.Runner runner =
                (_, side) -> {
                    order.append(side.name().charAt(0));
                    if (order.length() == 3 || order.length() == 4) {
                        throw new IllegalStateException("7 records missing");
                    }
                    return SAMPLE;
                };

        assertThat(complete(runner, Subject.PARTITIONS).rounds()).hasSize(1);
        assertThat(complete(runner, Subject.PARTITIONS).rounds()).hasSize(3);

        assertThat(order).hasToString("HK" + "KK" + "KH" + "HK");
        assertThat(page()).contains("an attempt failed. Kafka without sync: 7 records missing");
    }

    @Test
    void aFailedSideOrAMissingFigureDoesNotCostTheOthers() throws IOException {
        Standing row =
                complete(
                        (_, side) -> {
                            if (side == Contender.KAFKA_CLIENT) {
                                throw new IllegalStateException("refused");
                            }
                            return SAMPLE;
                        },
                        Subject.P99,
                        Subject.HANDLER);

        assertThat(row.rounds()).hasSize(3);
        assertThat(row.sides())
                .containsExactly(Contender.HADRON, Contender.KAFKA, Contender.KAFKA_SYNC);
        assertThat(page()).contains("Kafka's client: refused", "`handler`: an attempt failed");
    }

    @Test
    void figuresAreTakenBackIfTheRecordsAreWrongAtTheEnd() throws IOException {
        assertThat(complete(losing(Contender.KAFKA_CLIENT), Subject.SHARE).sides())
                .containsExactly(Contender.HADRON, Contender.KAFKA);
        assertThat(complete(losing(Contender.HADRON), Subject.P99).rounds()).isEmpty();
        assertThat(new Results(dir, null).of(Subject.SHARE).rounds()).hasSize(3);
        assertThat(page()).contains("Hadron: a hole");
    }

    private static Campaign.Runner losing(Contender loser) {
        return new Campaign.Runner() {
            @Override
            public Sample run(Load load, Contender side) {
                return SAMPLE;
            }

            @Override
            public void finish(Load load, Contender side) {
                if (side == loser) {
                    throw new IllegalStateException("a hole");
                }
            }
        };
    }

    private Standing complete(Campaign.Runner runner, Subject... rows) throws IOException {
        new Campaign(new Results(dir, null), ORIGIN, new Plan(0, 0, 1, 0, null), List.of(rows))
                .complete(runner);
        return new Results(dir, null).of(rows[0]);
    }

    private String page() throws IOException {
        return Files.readString(dir.resolve("README.md"));
    }
}
