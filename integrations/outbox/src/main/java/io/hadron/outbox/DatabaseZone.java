package io.hadron.outbox;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;

/**
 * The time zone of a database.
 *
 * @param offset the offset that the database applies now
 */
record DatabaseZone(String name, ZoneOffset offset) {
    /**
     * Returns the zone of this name if it has the database's offset, and otherwise the offset. To
     * Java, MySQL's CST is never China, and PostgreSQL's UTC+3 has the other sign.
     */
    ZoneId id() {
        try {
            ZoneId named = ZoneId.of(name, ZoneId.SHORT_IDS);
            return named.getRules().getOffset(Instant.now()).equals(offset) ? named : offset;
        } catch (DateTimeException unknownHere) {
            return offset;
        }
    }
}
