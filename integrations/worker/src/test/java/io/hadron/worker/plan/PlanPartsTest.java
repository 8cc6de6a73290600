package io.hadron.worker.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hadron.operations.work.Progress;
import io.hadron.plugin.Fatal;
import io.hadron.plugin.Split;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class PlanPartsTest {
    private static List<Integer> packs(int files, long size, String name, int free) {
        Packer packer = new Packer(files, free);
        int added = 0;
        while (added < files && packer.add(Split.of(name, "", size))) {
            added++;
        }
        return packer.packs().stream().map(List::size).toList();
    }

    @Test
    void aFewFilesSpreadOverTasks() {
        assertThat(packs(3, 1, "f", 16)).containsExactly(1, 1, 1);
        assertThat(packs(5, 1, "f", 4)).containsExactly(2, 1, 1, 1);
        assertThat(packs(5, 1, "f", 0)).isEmpty();
    }

    @Test
    void aPackIsBoundedInFilesBytesAndNames() {
        assertThat(packs(2_500, 1, "f", 2)).containsExactly(1_000, 1_000);
        assertThat(packs(9, 128L << 20, "f", 2)).containsExactly(2, 2);
        assertThat(packs(9, Long.MAX_VALUE, "f", 2)).containsExactly(1, 1);
        assertThat(packs(9, 1, "f".repeat(60_000), 2)).containsExactly(2, 2);
    }

    @Test
    void aLoopOfParentsIsRefused() {
        ParentsFirst ordered = new ParentsFirst(_ -> {}, () -> {});
        ordered.add(new Split("a", "", Split.ENDLESS, List.of("b")));
        ordered.add(new Split("b", "", Split.ENDLESS, List.of("a")));
        assertThatThrownBy(() -> ordered.finish(() -> {}))
                .isInstanceOf(Fatal.class)
                .hasMessageContaining("loop");
    }

    @Test
    void storedFormsKeepTheirBytes() {
        HexFormat hex = HexFormat.of();
        Split split = new Split("a", "b", 9, List.of("c"));
        String splits =
                "00000001" + "0000000161" + "0000000162" + numbers(9) + "00000001" + "0000000163";
        Progress.Sum sum = new Progress.Sum(3, 4, 5);
        assertThat(hex.formatHex(Hashes.wide("abc"))).isEqualTo("ba7816bf8f01cfea414140de5dae2223");
        assertThat(hex.formatHex(SplitBytes.encode(List.of(split)))).isEqualTo("01" + splits);
        assertThat(hex.formatHex(new PlanState(1, 2, sum, 6, List.of(7L), List.of(split)).encode()))
                .isEqualTo("01" + numbers(1, 2, 3, 4, 5, 6) + "00000001" + numbers(7) + splits);
        assertThat(Progress.decode(hex.parseHex("01" + numbers(1, 2) + "61")))
                .isEqualTo(new Progress.Read(1, 2, "a"));
        assertThat(Progress.decode(hex.parseHex("02" + numbers(3, 4, 5, 6))))
                .isEqualTo(new Progress.Total(sum, 6));
    }

    @Test
    void unknownAndDamagedFormsAreRefused() {
        assertThatThrownBy(() -> PlanState.decode(new byte[] {2})).hasMessageContaining("Upgrade");
        assertThatThrownBy(() -> SplitBytes.decode(new byte[] {1, 127, 0, 0, 0}))
                .hasMessageContaining("Upgrade");
        assertThatThrownBy(() -> Progress.decode(new byte[] {3}))
                .hasMessageContaining("unknown format");
    }

    private static String numbers(long... values) {
        return LongStream.of(values)
                .mapToObj(HexFormat.of()::toHexDigits)
                .collect(Collectors.joining());
    }
}
