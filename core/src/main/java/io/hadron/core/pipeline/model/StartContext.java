package io.hadron.core.pipeline.model;

import io.hadron.core.machine.ByteReader;
import io.hadron.core.machine.ByteWriter;
import org.jspecify.annotations.Nullable;

/**
 * The tenant and the caller of an instance, from feature level 19 on.
 *
 * @param tenant a positive hash; 0 = none
 * @param caller null = a trigger starts the instance
 * @param reminder the caller has sent this call before
 * @param renewals the work that earlier children of the calling task have undone
 */
public record StartContext(
        long tenant, @Nullable CallAddress caller, boolean reminder, KeyRenewals renewals) {
    void write(ByteWriter out) {
        out.writeNumber(tenant);
        out.writeFlag(caller != null);
        if (caller != null) {
            caller.write(out);
        }
        out.writeFlag(reminder);
        renewals.write(out);
    }

    static StartContext read(ByteReader in) {
        return new StartContext(
                in.readNumber(),
                in.readFlag() ? CallAddress.read(in) : null,
                in.readFlag(),
                KeyRenewals.read(in));
    }
}
