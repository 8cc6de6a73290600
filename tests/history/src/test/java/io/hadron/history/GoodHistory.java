package io.hadron.history;

import io.hadron.history.Observation.DeadLetter;
import io.hadron.history.Observation.Delivered;
import io.hadron.history.Observation.FinalGroup;
import io.hadron.history.Observation.FinalPartition;
import io.hadron.history.Observation.FinalRecord;
import io.hadron.history.Observation.MemberLost;
import io.hadron.history.Observation.Message;
import io.hadron.history.Observation.Produced;
import io.hadron.history.Observation.Read;
import io.hadron.history.Observation.Sender;
import io.hadron.history.Observation.SettleKind;
import io.hadron.history.Observation.Settled;
import io.hadron.history.Observation.Token;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** A history that breaks no rule. Tests plant their defects in it. */
final class GoodHistory {
    static final String P = "orders/0";
    static final String G = "billing";
    static final int COUNT = 40;

    private GoodHistory() {}

    /** Two producers in turn; a reader from the start; a group that acks, nacks and gives up. */
    static List<Observation> good() {
        var all = new ArrayList<Observation>();
        var records = new ArrayList<FinalRecord>();
        for (int i = 0; i < COUNT; i++) {
            long offset = 2L * i + 1;
            String value = "v" + i;
            var sender = new Sender("c" + i % 2, 1, i);
            var outcome = i % 10 == 9 ? Outcome.INFO : Outcome.OK;
            all.add(
                    new Produced(
                            sender,
                            P,
                            value,
                            false,
                            new Span(i * 10L, i * 10L + 15),
                            outcome,
                            outcome == Outcome.OK ? offset : -1));
            all.add(new Read("r", 1, P, offset, 1, value));
            records.add(new FinalRecord(offset, 1, value));
            deliver(all, i, offset);
        }
        all.add(
                new Produced(
                        new Sender("c0", 1, COUNT),
                        P,
                        "refused",
                        false,
                        new Span(0, 5),
                        Outcome.FAIL,
                        -1));
        all.add(
                new Produced(
                        new Sender("c0", 1, COUNT + 1),
                        P,
                        "lost",
                        false,
                        new Span(0, 5),
                        Outcome.INFO,
                        -1));
        all.add(new FinalPartition(P, 0, records));
        all.add(
                new FinalGroup(
                        G,
                        P,
                        2 * COUNT - 1,
                        new TreeSet<>(List.of(5L)),
                        3,
                        List.of(new DeadLetter(7, 2))));
        return all;
    }

    static Token token(String name, long term) {
        return new Token(term, 1, name.hashCode());
    }

    private static void deliver(List<Observation> all, int i, long offset) {
        var message = new Message(G, P, offset);
        long time = i * 10L + 20;
        switch (i) {
            case 2, 3 -> { // nacked, then held to the end (2) or given up (3)
                all.add(new Delivered(message, "m0", token("a" + i, 1), 1, time, time + 1_000));
                all.add(
                        new Settled(
                                message,
                                token("a" + i, 1),
                                SettleKind.NACK,
                                50,
                                new Span(time + 5, time + 8),
                                Outcome.OK));
                all.add(
                        new Delivered(
                                message, "m1", token("b" + i, 1), 2, time + 60, time + 1_060));
            }
            case 4 -> { // its member is lost, the next one acks
                all.add(new Delivered(message, "gone", token("a4", 1), 1, time, time + 1_000));
                all.add(new MemberLost(G, "gone", time + 3));
                all.add(new Delivered(message, "m1", token("b4", 1), 2, time + 3, time + 1_003));
                all.add(
                        new Settled(
                                message,
                                token("b4", 1),
                                SettleKind.ACK,
                                0,
                                new Span(time + 5, time + 8),
                                Outcome.OK));
            }
            case COUNT - 1 -> {} // ahead of the head
            default -> {
                all.add(new Delivered(message, "m0", token("a" + i, 1), 1, time, time + 1_000));
                var outcome = i % 7 == 0 ? Outcome.INFO : Outcome.OK;
                all.add(
                        new Settled(
                                message,
                                token("a" + i, 1),
                                SettleKind.ACK,
                                0,
                                new Span(time + 5, time + 8),
                                outcome));
            }
        }
    }
}
