package io.hadron.cli.demo;

import io.hadron.client.StageTask;
import java.util.List;
import java.util.stream.IntStream;

/** An order of the pipeline demo. The number decides its way through the workflow. */
record TicketOrder(int number) {
    /** An order that is approved late, has three seats, and is refunded. */
    static final TicketOrder EVENTFUL = new TicketOrder(1);

    static TicketOrder of(StageTask task) {
        return new TicketOrder(Integer.parseInt(String.valueOf(task.root().id())));
    }

    String key() {
        return "order-" + number;
    }

    boolean isApprovedEarly() {
        return number % 20 == 2;
    }

    boolean isApprovedLate() {
        return number % 20 == 1;
    }

    boolean meetsBrokenCardService() {
        return number % 1_000 == 0;
    }

    boolean isUndeliverable() {
        return number % 50 == 1;
    }

    List<String> seats() {
        return IntStream.range(0, number % 10 == 1 ? 3 : 1)
                .mapToObj(seat -> "seat " + number + "ABC".charAt(seat))
                .toList();
    }

    String receipt() {
        return "receipt " + number;
    }
}
