package io.hadron.gateway.work;

import io.hadron.client.internal.pipeline.TaskTicket;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The ticket of a task as text: the id of the issuing node, the encoded task, and a checksum, with
 * dots between them. The checksum covers the caller, so a damaged ticket or that of another caller
 * names no task. It is no secret: the right on the stage decides who may end a task.
 */
final class TicketText {
    /** Leaves room for the longest names and trace headers. */
    static final int MAX_LENGTH = 8_192;

    private static final Pattern NODE = Pattern.compile("[0-9]{1,10}");

    private TicketText() {}

    static String of(String node, String caller, TaskTicket ticket) {
        String task = Base64.getUrlEncoder().withoutPadding().encodeToString(ticket.toBytes());
        return node + "." + task + "." + checksum(caller, task);
    }

    /** Returns null if the text is not this caller's ticket of a task. */
    static @Nullable TaskTicket parse(String caller, String text) {
        int first = text.indexOf('.');
        int last = text.lastIndexOf('.');
        String task =
                first < last && NODE.matcher(text).region(0, first).matches()
                        ? text.substring(first + 1, last)
                        : "";
        if (task.isEmpty() || !text.substring(last + 1).equals(checksum(caller, task))) {
            return null;
        }
        try {
            return TaskTicket.parse(Base64.getUrlDecoder().decode(task));
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    private static String checksum(String caller, String task) {
        CRC32C sum = new CRC32C();
        sum.update((task + "." + caller).getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().toHexDigits((int) sum.getValue());
    }
}
