package io.hadron.operations.cluster;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.hadron.operations.Absent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A node and its control groups.
 *
 * @param groups missing if the answering node is too old to list them
 */
public record DescribedNode(@JsonUnwrapped NodeDetails details, @Absent @Nullable Groups groups) {
    /**
     * The names of control groups, such as {@code SPC shop/orders/0}, by a node's role in them.
     *
     * @param onlyCopies the groups that no other live node could take over
     * @param stopped the groups whose replica on the node has stopped
     * @param learners the groups whose replica on the node is catching up
     * @param leaders the groups that the node leads
     */
    public record Groups(
            List<String> onlyCopies,
            List<String> stopped,
            List<String> learners,
            List<String> leaders) {}
}
