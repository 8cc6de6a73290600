package io.hadron.cli.demo;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * Stands in for a payment provider, which acts once for each idempotency key. Its record of calls
 * is a file, so that it outlives the agent.
 */
record RefundTool(Path file) {
    /**
     * @param paid false if the key was known
     */
    record Call(int round, String order, String idempotencyKey, boolean paid) {}

    /** Returns whether this call has paid. */
    boolean refund(int round, String order, String idempotencyKey) throws IOException {
        boolean pays =
                calls().stream().noneMatch(call -> call.idempotencyKey.equals(idempotencyKey));
        Files.writeString(
                file,
                round + "\t" + order + "\t" + idempotencyKey + "\t" + pays + "\n",
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
        return pays;
    }

    List<Call> calls() {
        try {
            String text = Files.exists(file) ? Files.readString(file) : "";
            // Another process may be writing the last line.
            return text.substring(0, text.lastIndexOf('\n') + 1)
                    .lines()
                    .map(line -> line.split("\t", -1))
                    .map(parts ->
                            new Call(
                                    Integer.parseInt(parts[0]),
                                    parts[1],
                                    parts[2],
                                    Boolean.parseBoolean(parts[3])))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the order of each refund that was paid. */
    List<String> refunds() {
        return calls().stream().filter(Call::paid).map(Call::order).toList();
    }
}
