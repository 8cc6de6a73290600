package io.hadron.operations.cluster;

/** A partition of a stream; the stream's name includes its namespace. */
public record Partition(String stream, int index) {

    @Override
    public String toString() {
        return stream + "/" + index;
    }
}
