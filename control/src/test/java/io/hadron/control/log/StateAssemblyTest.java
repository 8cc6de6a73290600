package io.hadron.control.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class StateAssemblyTest {
    private static final NodeId SENDER = new NodeId(1);
    private static final long HEAP = 4 << 20;

    private final StateCopies copies = new StateCopies(HEAP);
    private final StateAssembly assembly = new StateAssembly(copies);

    private static StateEntries state(long seed, int count, int largest) {
        SplittableRandom random = new SplittableRandom(seed);
        List<StateEntries.Entry> entries = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            byte[] value = new byte[random.nextInt(largest)];
            random.nextBytes(value);
            entries.add(new StateEntries.Entry(new byte[] {'p', (byte) i, (byte) (i >> 8)}, value));
        }
        return new StateEntries(entries);
    }

    private static List<StateEntries> parts(StateEntries state, long partBytes) {
        List<StateEntries> parts = new ArrayList<>();
        List<StateEntries.Entry> part = new ArrayList<>();
        for (StateEntries.Entry entry : state.entries()) {
            part.add(entry);
            if (new StateEntries(part).sizeBytes() >= partBytes) {
                parts.add(new StateEntries(part));
                part.clear();
            }
        }
        parts.add(new StateEntries(part));
        return parts;
    }

    private StateAssembly.Arrival add(long copy, List<StateEntries> parts, int part) {
        int count = part == parts.size() - 1 ? parts.size() : 0;
        return assembly.add(SENDER, new PeerPayload.StatePart(copy, part, count, parts.get(part)));
    }

    private static StateAssembly.Arrival partial(int parts) {
        return new StateAssembly.Arrival.Partial(parts);
    }

    @Test
    void isWholeWithItsLastPart() {
        for (long seed = 1; seed <= 50; seed++) {
            StateEntries state = state(seed, (int) (seed % 7) * 40, 900);
            List<StateEntries> parts = parts(state, 4_000);
            int last = parts.size() - 1;
            for (int part = 0; part < last; part++) {
                assertThat(add(seed, parts, part)).isEqualTo(partial(part + 1));
            }
            assertThat(add(seed, parts, last))
                    .as("seed %d", seed)
                    .isEqualTo(new StateAssembly.Arrival.Whole(parts.size(), state));
        }
        assertThat(copies.take("another", HEAP / 4)).as("all room is given back").isTrue();
        assertThat(copies.take("a third", 1)).isTrue();
    }

    @Test
    void keepsWhatItHasWhenAPartIsMissingOrComesTwice() {
        StateEntries state = state(1, 100, 500);
        List<StateEntries> parts = parts(state, 5_000);
        assertThat(add(1, parts, 0)).isEqualTo(partial(1));
        assertThat(add(1, parts, 2)).isEqualTo(partial(1));
        assertThat(add(1, parts, 1)).isEqualTo(partial(2));
        assertThat(add(1, parts, 0)).isEqualTo(partial(2));
        StateAssembly.Arrival whole = partial(2);
        for (int part = 2; part < parts.size(); part++) {
            whole = add(1, parts, part);
        }
        assertThat(whole).isEqualTo(new StateAssembly.Arrival.Whole(parts.size(), state));
    }

    @Test
    void doesNotMixCopies() {
        List<StateEntries> parts = parts(state(1, 100, 500), 15_000);
        assertThat(parts).hasSize(2);
        add(1, parts, 0);
        assertThat(add(2, parts, 1)).as("it has nothing of that one").isEqualTo(partial(0));
        assertThat(add(2, parts, 0)).isEqualTo(partial(1));
        assertThat(add(1, parts, 1)).isEqualTo(partial(0));
    }

    @Test
    void oneStateMayTakeMoreThanItsShareAndOthersWait() {
        List<StateEntries> parts = parts(state(1, 100, 500), 15_000);
        assertThat(copies.take("large", HEAP / 4 + 1)).isTrue();
        assertThat(add(1, parts, 0)).isEqualTo(partial(0));
        copies.give("large", HEAP / 4 + 1);
        assertThat(add(1, parts, 0)).isEqualTo(partial(1));
        assertThat(add(1, parts, 1)).isInstanceOf(StateAssembly.Arrival.Whole.class);
    }

    @Test
    void saysSoWhenAStateCanNeverBeTaken() {
        List<StateEntries> parts = parts(state(1, 20_000, 500), 100_000);
        assertThat(
                        new StateEntries(parts.stream().flatMap(p -> p.entries().stream()).toList())
                                .sizeBytes())
                .isGreaterThan(HEAP / 2);
        StateAssembly.Arrival arrival = partial(0);
        for (int part = 0; arrival instanceof StateAssembly.Arrival.Partial; part++) {
            arrival = add(1, parts, part);
        }
        assertThat(arrival).isEqualTo(new StateAssembly.Arrival.TooLarge(HEAP / 2));
    }
}
