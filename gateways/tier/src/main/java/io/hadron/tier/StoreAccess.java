package io.hadron.tier;

import io.hadron.objectstore.SharedStore;
import java.io.IOException;

/** The way to the store of a tier. Any thread may use it. */
interface StoreAccess {
    /** Returns the store for one request. This may block. */
    SharedStore store() throws IOException;

    /** Words the store's message for the operator of a node. */
    default String explain(String message) {
        return message;
    }
}
