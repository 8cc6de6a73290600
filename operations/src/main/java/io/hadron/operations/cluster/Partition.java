package io.hadron.operations.cluster;

import io.hadron.operations.OperationFailure;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/** A partition of a stream; the stream's name includes its namespace. */
public record Partition(String stream, int index) {

    /**
     * Parses the partitions of a recovery.
     *
     * @param fullName checks the name of a stream, and adds its namespace
     */
    public static Set<Partition> parse(
            List<String> partitions, boolean allLost, UnaryOperator<String> fullName) {
        if (allLost != partitions.isEmpty()) {
            throw OperationFailure.usage(
                    allLost
                            ? "--all-lost and named partitions exclude each other"
                            : "no partition is named",
                    "name partitions, such as shop/orders/0, or use --all-lost");
        }
        Set<Partition> named = new LinkedHashSet<>();
        for (String partition : partitions) {
            named.add(parse(partition, fullName));
        }
        return named;
    }

    private static Partition parse(String text, UnaryOperator<String> fullName) {
        int slash = text.lastIndexOf('/');
        if (slash < 1 || !text.substring(slash + 1).matches("[0-9]{1,6}")) {
            throw OperationFailure.usage(
                    "\"" + text + "\" is not STREAM/PARTITION", "for instance shop/orders/0");
        }
        return new Partition(
                fullName.apply(text.substring(0, slash)),
                Integer.parseInt(text.substring(slash + 1)));
    }

    @Override
    public String toString() {
        return stream + "/" + index;
    }
}
