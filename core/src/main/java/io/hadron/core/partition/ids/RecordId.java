package io.hadron.core.partition.ids;

/** The id of a record: an integer in {@code low}, or 128 bits of the hash of a text. */
public record RecordId(long high, long low) {
    public static RecordId ofInteger(long number) {
        return new RecordId(0, number);
    }
}
