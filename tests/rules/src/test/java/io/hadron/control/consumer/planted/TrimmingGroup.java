package io.hadron.control.consumer.planted;

import io.hadron.control.stream.StreamController;

/** Reaches the controller of its partition. */
public final class TrimmingGroup {
    public void trim(StreamController partition) {
        partition.trim(0, _ -> {});
    }
}
