package io.hadron.server.system;

/**
 * The place of an event in the history of the metadata. Each record carries it, so the stream
 * itself says where a new leader continues.
 *
 * @param version of the metadata that first contained the change set
 * @param left the number of events of the change set that follow this one
 * @param recovery the version of the last forced recovery up to here, or 0. A recovery of the
 *     cluster controller may use versions again
 */
record EventPosition(long version, int left, long recovery) {
    static final String HEADER = "hadron-position";
    static final EventPosition START = new EventPosition(0, 0, 0);

    static EventPosition parse(String text) {
        String[] parts = text.split("-", -1);
        return new EventPosition(
                Long.parseLong(parts[0]), Integer.parseInt(parts[1]), Long.parseLong(parts[2]));
    }

    @Override
    public String toString() {
        return version + "-" + left + "-" + recovery;
    }
}
