package io.hadron.control.compaction;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.hadron.control.copy.CopyWindow;
import io.hadron.control.fetch.KafkaOffsetQuery;
import io.hadron.control.session.Reply;
import io.hadron.control.share.Team;
import io.hadron.control.stream.KafkaOffsets;
import io.hadron.control.tier.replica.UploadBacklog;
import io.hadron.core.model.OffsetKind;
import io.hadron.proto.batch.Continuity;
import io.hadron.proto.batch.Lineage;
import io.hadron.proto.wire.CopyOpenRequest;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Copies and Kafka's consumers keep their place in a tiered partition. */
class TierCopiesTest extends TieredTrio {
    private static CopyOpenRequest.Builder request(Continuity proof) {
        return CopyOpenRequest.newBuilder()
                .setTakesDense(true)
                .setProof(ByteString.copyFrom(proof.encode()));
    }

    private Continuity copyAll() {
        TrioCopy copy = new TrioCopy(trio, request(Continuity.NONE));
        pass();
        copy.channel.close();
        Continuity proof = Continuity.NONE;
        var parts = copy.parts.iterator();
        for (var push : copy.headers) {
            if (push.getNext() > push.getOffset()) {
                proof = proof.after(parts.next(), Lineage.decode(push.getLineage().toByteArray()));
            }
        }
        assertThat(proof.end()).isEqualTo(status().end());
        return proof;
    }

    private String verdict(Continuity proof) {
        TrioCopy copy = new TrioCopy(trio, request(proof));
        pass();
        return copy.result;
    }

    @ParameterizedTest
    @EnumSource
    void aRecoveryLosesNothingThatTheTierHas(OffsetKind kind) {
        start(TIERED.withOffsets(kind));
        move("a");
        trio.loses = (to, _) -> to == 3;
        move("b", "c", "d");
        Continuity proof = copyAll();
        var question = new KafkaOffsetQuery.EndOfTerm(trio.leader().log().term());

        tier.bucket.outage = "no route";
        trio.recover(3);
        trio.lead(3);

        assertThat(
                        ask(reply ->
                                question.ask(
                                        trio.leader(),
                                        KafkaOffsets.ANY_TERM,
                                        Team.UNLIMITED,
                                        Reply.of(
                                                found -> reply.answer(found.offset()),
                                                reply::fail))))
                .isEqualTo(proof.end());
        assertThat(verdict(proof)).isEqualTo("UNAVAILABLE");
        tier.bucket.outage = null;
        assertThat(verdict(proof)).isEqualTo("proven");
    }

    @Test
    void copiesThatWaitForTheTierLeaveRoomInTheWindow() {
        start(TIERED);
        move("a");
        tier.bucket.outage = "no route";
        Continuity current = new Continuity(status().end(), 0, 0, 0, null, null);
        long origin = trio.leader().originAt(current.end() - 1);
        client.publish("b");
        CopyWindow window = new CopyWindow();
        List<TrioCopy> old =
                Stream.generate(() ->
                                new TrioCopy(
                                        trio,
                                        request(Continuity.NONE).setWindowBytes(4 << 20),
                                        window,
                                        true))
                        .limit(8)
                        .toList();

        TrioCopy local =
                new TrioCopy(
                        trio,
                        request(current).setLastOrigin(origin).setWindowBytes(4 << 20),
                        window,
                        true);

        assertThat(local.parts).hasSize(1);
        assertThat(old).allMatch(copy -> copy.parts.isEmpty());
        old.subList(0, 4).forEach(copy -> copy.channel.close());
        tier.bucket.outage = null;
        pass();
        assertThat(old.subList(4, 8))
                .allMatch(copy -> copy.headers.getLast().getNext() == status().end());
    }

    @Test
    void aCopyWaitsOnlyForUploadsThatCanEnd() {
        start(TIERED);
        UploadBacklog backlog = new UploadBacklog();
        tier.bucket.outage = "no route";
        move("a");
        assertThat(backlog.obstacle(trio.leader(), false)).isEmpty();

        client.intent(1, "open");
        for (int i = 0; i < 8; i++) {
            bulk();
        }
        pass();
        assertThat(backlog.obstacle(trio.leader(), false)).contains("no route");

        tier.bucket.outage = null;
        pass();
        assertThat(status().pendingBytes()).isGreaterThan(512 << 10);
        assertThat(backlog.obstacle(trio.leader(), true)).isEmpty();
    }
}
