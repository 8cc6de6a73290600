package io.hadron.worker.plan;

import io.hadron.plugin.Split;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The stored form of splits. */
public final class SplitBytes {
    /** The largest split, with its id, data and parents. */
    static final int LIMIT = 64 << 10;

    private SplitBytes() {}

    public static byte[] encode(List<Split> splits) {
        return new Fields.Out().list(splits, SplitBytes::write).done();
    }

    public static List<Split> decode(byte @Nullable [] bytes) {
        return new Fields.In(bytes).list(SplitBytes::read);
    }

    public static void write(Fields.Out out, Split split) {
        out.text(split.id())
                .text(split.data())
                .number(split.size())
                .list(split.after(), Fields.Out::text);
    }

    public static Split read(Fields.In in) {
        return new Split(in.text(), in.text(), in.number(), in.list(Fields.In::text));
    }

    static int length(Split split) {
        return encode(List.of(split)).length;
    }
}
