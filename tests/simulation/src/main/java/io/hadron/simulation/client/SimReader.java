package io.hadron.simulation.client;

import io.hadron.history.Observation.Read;
import io.hadron.simulation.broker.MemberLink;
import io.hadron.simulation.broker.SimRecords;
import io.hadron.simulation.broker.StreamDoor;

/** Reads the stream from start to end, and starts again now and then. */
public final class SimReader {

    private static final int SILENCE_MS = 600;

    private final Surroundings surroundings;
    private final String name;
    private long session;
    private long position;
    private long call;
    private long heardMs;

    public SimReader(Surroundings surroundings, String name) {
        this.surroundings = surroundings;
        this.name = name;
        surroundings.after(0, this::work);
    }

    private void work() {
        if (surroundings.dice().chance(0.02)) {
            position = 0;
            session++;
        }
        long thisCall = ++call;
        surroundings.call(broker ->
                broker.door()
                        .fetch(
                                position,
                                page ->
                                        surroundings.reply(() -> {
                                            if (page == null) {
                                                surroundings.locate();
                                            } else {
                                                take(thisCall, page);
                                            }
                                        })));
        if (surroundings.now() - heardMs > SILENCE_MS) {
            heardMs = surroundings.now();
            surroundings.locate();
        }
        surroundings.after(surroundings.dice().between(20, 150), this::work);
    }

    private void take(long ofCall, StreamDoor.Page page) {
        if (ofCall != call) {
            return; // outdated: a newer fetch has been sent
        }
        heardMs = surroundings.now();
        if (position < page.lowMark()) {
            session++;
        }
        for (SimRecords.Fetched r : page.records()) {
            surroundings
                    .history()
                    .add(
                            new Read(
                                    name,
                                    session,
                                    MemberLink.PARTITION,
                                    r.offset(),
                                    r.term(),
                                    r.value()));
        }
        position = page.next();
        call++;
    }
}
