package io.hadron.client.admin;

import io.hadron.client.StartAt;
import java.util.List;

/** Shows, moves and deletes the consumer groups of Kafka's clients, by their {@code group.id}. */
public interface KafkaGroupAdmin {

    /**
     * The groups that the caller may view.
     *
     * @param groups sorted by id
     * @param problems one for each node whose groups are missing; empty = the list is complete
     * @param fullNodes the nodes whose heap has little room for further groups and offsets
     */
    record Listing(List<KafkaGroupInfo> groups, List<String> problems, List<String> fullNodes) {
        public Listing {
            groups = List.copyOf(groups);
            problems = List.copyOf(problems);
            fullNodes = List.copyOf(fullNodes);
        }
    }

    /**
     * The new position of a group. An offset or a partition needs a single stream.
     *
     * @param start the position
     * @param stream such as {@code shop/orders}; empty = all streams in which the group has offsets
     * @param partition from 0; -1 = all
     */
    record Move(StartAt start, String stream, int partition) {}

    /** Lists the groups of a namespace; empty = all. */
    Listing list(String namespace);

    /**
     * Returns a group with its members and its lag.
     *
     * @throws io.hadron.client.HadronException.NotFound if the group does not exist
     */
    KafkaGroupInfo describe(String id);

    /** Returns the group as {@link #seek} would leave it, and changes nothing. */
    KafkaGroupInfo previewSeek(String id, Move move);

    /**
     * Replaces committed offsets, all or none.
     *
     * @throws io.hadron.client.HadronException with the code {@code IN_USE} if the group has
     *     members
     */
    KafkaGroupInfo seek(String id, Move move);

    /**
     * Deletes a group and its offsets.
     *
     * @throws io.hadron.client.HadronException with the code {@code IN_USE} if the group has
     *     members
     */
    void delete(String id);
}
