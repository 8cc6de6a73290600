package io.hadron.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.MetadataCommand;
import io.hadron.core.cluster.MetadataCommand.NodeStarted;
import io.hadron.core.cluster.machine.MetadataMachine;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.model.NodeId;
import io.hadron.proto.wire.JoinAnswer;
import io.hadron.proto.wire.JoinBody;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Who is believed when it says where a node is. */
class WhereaboutsTest {
    private static final UUID CLUSTER = new UUID(1, 1);
    private static final long SESSION = 5;

    private MetadataState metadata = MetadataState.genesis();
    private long nowNanos;
    private final Whereabouts here;

    WhereaboutsTest() {
        for (int node = 1; node <= 3; node++) {
            start(node);
        }
        here = new Whereabouts(place(1, SESSION), () -> metadata, () -> nowNanos);
    }

    private void start(int node) {
        run(new NodeStarted(CLUSTER, new NodeId(node), "old:" + node, store(node), SESSION, node));
    }

    private void run(MetadataCommand command) {
        metadata = MetadataMachine.apply(metadata, metadata.version() + 1, command).state();
    }

    private static UUID store(int node) {
        return new UUID(2, node);
    }

    /** A new process of a node, at an address of its own. */
    private static Place place(int node, long session) {
        return Whereabouts.ofThisProcess(
                new NodeId(node), store(node), session, "new:" + node, "controller:" + node);
    }

    @Test
    void theNewestDataOfAMemberSaysWhereItIs() {
        Place two = place(2, SESSION);
        here.hear(two, true);
        assertThat(here.places()).containsExactly(two);
    }

    @Test
    void anOldCopyIsNotBelieved() {
        here.hear(place(2, SESSION - 1), true);
        assertThat(here.places()).isEmpty();
    }

    @Test
    void anotherDirectoryIsNotBelieved() {
        here.hear(
                Whereabouts.ofThisProcess(
                        new NodeId(2), store(9), SESSION, "new:2", "controller:2"),
                true);
        here.hear(place(7, SESSION), true);
        assertThat(here.places()).isEmpty();
    }

    @Test
    void ofTwoProcessesTheFirstIsBelievedAsLongAsItIsHeard() {
        Place first = place(2, SESSION);
        Place second = place(2, SESSION);
        here.hear(first, true);
        here.hear(second, true);
        assertThat(here.places()).containsExactly(first);

        nowNanos += TimeUnit.MINUTES.toNanos(1);
        here.hear(second, true);
        assertThat(here.places()).containsExactly(second);
    }

    /** The metadata say it from then on. */
    @Test
    void aRegisteredProcessTakesTheWordOfTheOneBefore() {
        here.hear(place(2, SESSION), true);
        run(new NodeStarted(CLUSTER, new NodeId(2), "newest:2", store(2), SESSION + 1, 9));
        here.hear(place(2, SESSION), true);
        JoinAnswer answer = ask(place(3, SESSION));
        assertThat(answer.getPlacesList())
                .anyMatch(place -> place.getNode() == 2 && place.getAddress().equals("newest:2"));
    }

    @Test
    void oneMemberTellsAnotherOfAThirdOne() {
        Place three = place(3, SESSION);
        JoinAnswer ofTwo = ask(three);
        Whereabouts there = new Whereabouts(place(2, SESSION), () -> metadata, () -> nowNanos);
        assertThat(there.learn(ofTwo)).isNull();
        assertThat(there.places()).anyMatch(place -> place.equals(three));
    }

    @Test
    void aSecondProcessOfTheSameNodeIsToldOfTheFirst() {
        Place first = place(2, SESSION);
        Place second = place(2, SESSION);
        boolean ordered = first.isBefore(second);
        Place earlier = ordered ? first : second;
        Place later = ordered ? second : first;
        JoinAnswer answer = ask(earlier);
        assertThat(new Whereabouts(later, () -> metadata, () -> nowNanos).learn(answer))
                .isEqualTo(earlier);
        assertThat(new Whereabouts(earlier, () -> metadata, () -> nowNanos).learn(answer)).isNull();
    }

    private JoinAnswer ask(Place asking) {
        return here.answer(
                CLUSTER,
                JoinBody.newBuilder()
                        .setStoreId(Place.bytes(asking.store()))
                        .setAsksSession(true)
                        .setPlace(asking.write(true))
                        .build());
    }
}
