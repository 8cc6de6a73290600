package io.hadron.core.cluster.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.RaiseStarts;
import io.hadron.core.model.ControlGroup;
import java.util.List;
import org.junit.jupiter.api.Test;

class RaiseStartsTest {
    private final ClusterRig rig = new ClusterRig();

    private long raise(ControlGroup seen, long offset) {
        rig.scene.run(
                new RaiseStarts(List.of(new RaiseStarts.Start(seen.id(), seen.term(), offset))));
        return rig.partitions().getFirst().start();
    }

    @Test
    void aStartNeverFallsAndOnlyTheCurrentTermRaisesIt() {
        rig.join(3);
        rig.stream("default/orders", 1, 3);
        rig.settle();
        ControlGroup first = rig.partitions().getFirst();
        assertThat(raise(first, 7)).isEqualTo(7);
        assertThat(raise(first, 5)).isEqualTo(7);

        rig.lose(first.leader());
        rig.settle();

        assertThat(raise(first, 9)).isEqualTo(7);
        assertThat(raise(rig.partitions().getFirst(), 9)).isEqualTo(9);
    }
}
