package io.hadron.cli.data;

import io.hadron.cli.session.Session;
import io.hadron.client.Event;
import io.hadron.client.Receipt;
import io.hadron.client.admin.StreamMetadata;
import io.hadron.operations.Figures;
import io.hadron.proto.batch.ReservedHeaders;
import java.util.List;

/**
 * Counts the new records and the duplicates of one command, and reports them for an OutTable
 * stream.
 */
final class Duplicates {
    private boolean idsSeen;
    private long added;
    private long repeated;

    void sent(Event event) {
        idsSeen =
                idsSeen
                        || event.headers().stream()
                                .anyMatch(header -> header.key().equals(ReservedHeaders.ID));
    }

    void count(Receipt receipt) {
        if (receipt.duplicate()) {
            repeated++;
        } else {
            added++;
        }
    }

    /**
     * Prints the counts. If the user has asked for ids, it also says when the stream ignores them.
     */
    void report(Session session, String stream, boolean askedForIds) {
        if (!idsSeen) {
            return;
        }
        if (session.admin().metadata(List.of(stream)).stream().anyMatch(StreamMetadata::outTable)) {
            session.say(Figures.count(added) + " new, " + Figures.count(repeated) + " duplicates");
        } else if (askedForIds) {
            session.say(stream + " is no OutTable, so it stores a repeated id again.");
        }
    }
}
