package io.hadron.core.tier;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads or writes the fields of catalogs and references. Numbers take seven bits a byte. */
final class PackFields {
    /** No entry of a catalog is larger. */
    private static final int ENTRY_BYTES = 320;

    private static final int DELAYS = 1;
    private static final int RECORD_TIME = 2;
    private static final int CONTROL_TIME = 4;

    private final ByteBuffer bytes;

    private PackFields(ByteBuffer bytes) {
        this.bytes = bytes;
    }

    static PackFields writer(byte version, int entries, int moreBytes) {
        return new PackFields(ByteBuffer.allocate(entries * ENTRY_BYTES + moreBytes).put(version));
    }

    /** Refuses all bad input with an {@link IllegalArgumentException}. */
    static <T> T readAll(ByteBuffer bytes, byte version, Function<PackFields, T> reader) {
        try {
            byte found = bytes.get();
            if (found != version) {
                throw new IllegalArgumentException(
                        "format " + found + ", which this version of Hadron cannot read");
            }
            T value = reader.apply(new PackFields(bytes));
            if (bytes.hasRemaining()) {
                throw new IllegalArgumentException(bytes.remaining() + " bytes too many");
            }
            return value;
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("too few bytes", e);
        }
    }

    byte[] written() {
        byte[] written = new byte[bytes.position()];
        bytes.get(0, written);
        return written;
    }

    void putNumber(long number) {
        long rest = number;
        for (; (rest & ~0x7fL) != 0; rest >>>= 7) {
            bytes.put((byte) (rest | 0x80));
        }
        bytes.put((byte) rest);
    }

    long number() {
        long number = 0;
        for (int shift = 0; shift < Long.SIZE; shift += 7) {
            byte next = bytes.get();
            number |= (next & 0x7fL) << shift;
            if (next >= 0) {
                return number;
            }
        }
        throw new IllegalArgumentException("a number of more than ten bytes");
    }

    int upTo(int most) {
        long number = number();
        if (number < 0 || number > most) {
            throw new IllegalArgumentException(
                    "the number " + number + ", above the limit of " + most);
        }
        return (int) number;
    }

    void putBytes(ByteBuffer content) {
        putNumber(content.remaining());
        bytes.put(content);
    }

    ByteBuffer bytes(int most) {
        byte[] content = new byte[upTo(Math.min(most, bytes.remaining()))];
        bytes.get(content);
        return ByteBuffer.wrap(content);
    }

    void putChecksum(Checksum checksum) {
        checksum.write(bytes);
    }

    Checksum checksum() {
        return Checksum.read(bytes);
    }

    /** Leaves out the base, which is the end of the entry before. */
    void putExtent(Extent extent) {
        boolean records = extent.recordTimeMs() != Extent.NO_TIME;
        boolean control = extent.controlTimeMs() != Extent.NO_TIME;
        putNumber(
                (extent.delays() ? DELAYS : 0)
                        | (records ? RECORD_TIME : 0)
                        | (control ? CONTROL_TIME : 0));
        putNumber(extent.end() - extent.base());
        putNumber(extent.bytes());
        putNumber(extent.records());
        if (records) {
            putNumber(extent.recordTimeMs());
        }
        if (control) {
            putNumber(extent.controlTimeMs());
        }
    }

    Extent extent(long base) {
        int flags = upTo(DELAYS | RECORD_TIME | CONTROL_TIME);
        return new Extent(
                base,
                base + number(),
                number(),
                number(),
                (flags & RECORD_TIME) != 0 ? number() : Extent.NO_TIME,
                (flags & CONTROL_TIME) != 0 ? number() : Extent.NO_TIME,
                (flags & DELAYS) != 0);
    }

    void putName(PackName name) {
        putNumber(name.term());
        bytes.putLong(name.random());
    }

    PackName name(long end) {
        return new PackName(end, number(), bytes.getLong());
    }

    void putFile(PackFile file) {
        putName(file.name());
        putNumber(file.catalogBytes());
        putChecksum(file.checksum());
    }

    PackFile file(long end, long catalogAt) {
        return new PackFile(name(end), catalogAt, upTo(PackFile.MOST_CATALOG_BYTES), checksum());
    }

    void putPrevious(@Nullable PackFile previous) {
        putNumber(previous == null ? 0 : previous.catalogAt());
        if (previous != null) {
            putFile(previous);
        }
    }

    @Nullable PackFile previous(long end) {
        long catalogAt = number();
        return catalogAt == 0 ? null : file(end, catalogAt);
    }

    void putTotals(Totals totals) {
        putNumber(totals.packs());
        putNumber(totals.bytes());
        putNumber(totals.records());
    }

    Totals totals() {
        return new Totals(number(), number(), number());
    }

    void putRef(PackRef pack) {
        putNumber(pack.base());
        putExtent(pack.extent());
        putFile(pack.file());
        putTotals(pack.before());
        putPrevious(pack.previous());
    }

    PackRef ref() {
        Extent extent = extent(number());
        return new PackRef(
                file(extent.end(), extent.bytes()), extent, totals(), previous(extent.base()));
    }
}
