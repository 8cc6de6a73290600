package io.hadron.proto.batch;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the only reader of a call, an answer, or a record that was redriven for one owner. */
public final class RecordAddress {
    private RecordAddress() {}

    /**
     * Returns {@code Group/name} or {@code Pipeline/name}, or null if the record is for all.
     *
     * @param streams the names for which a {@link RedriveAddress} counts
     */
    public static @Nullable String of(BatchView batch, RecordView record, List<String> streams) {
        String call = CallHeader.read(batch, record);
        if (call != null) {
            return "Pipeline/" + CallHeader.addressee(call);
        }
        for (int i = 0; batch.hasDelays() && i < streams.size(); i++) {
            String addressee = RedriveAddress.readerOf(record, streams.get(i));
            if (addressee != null) {
                return addressee;
            }
        }
        return null;
    }
}
