package io.hadron.cli.output;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.function.Function;

/** Prints trees. */
public final class RowStream extends RowPrinter<ObjectNode> {
    RowStream(Output output, Format format, Function<ObjectNode, String> text) {
        super(output, format, text);
    }

    public void write(List<byte[]> parts) {
        writeBytes(parts);
    }
}
