package io.hadron.cli.data;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hadron.client.Delivery;
import io.hadron.client.Message;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.decode.DecodedMessage;
import io.hadron.proto.batch.RecordHeader;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The text of {@code --format}. Keys, values and headers are written as their bytes. */
final class RecordTemplate {
    private static final Pattern PART =
            Pattern.compile("%h\\{([^}]*)}|[%\\\\].?|[^%\\\\]+", Pattern.DOTALL);

    private interface Field {
        byte @Nullable [] of(Message message);
    }

    private final List<Field> fields;

    RecordTemplate(String template) {
        fields =
                PART.matcher(template)
                        .results()
                        .map(part ->
                                part.group(1) == null ? field(part.group()) : header(part.group(1)))
                        .toList();
    }

    private static Field field(String part) {
        return switch (part) {
            case "%k" -> Message::key;
            case "%v" -> Message::value;
            case "%t" -> text(Message::stream);
            case "%p" -> text(Message::partition);
            case "%o" -> text(Message::offset);
            case "%d" -> text(Message::timestamp);
            case "%D" -> text(message -> Instant.ofEpochMilli(message.timestamp()));
            case "%a" ->
                    text(message ->
                            DecodedMessage.stored(message) instanceof Delivery delivery
                                    ? delivery.attempt()
                                    : 0);
            case "%%", "\\\\" -> fixed(part.substring(1));
            case "\\n", "\\t", "\\r", "\\0" -> fixed(part.translateEscapes());
            default -> {
                if (part.startsWith("%") || part.startsWith("\\")) {
                    throw OperationFailure.usage(
                            "--format does not know " + part,
                            "use %k %v %t %p %o %d %D %a %h{NAME} %% and \\n \\t \\r \\0 \\\\");
                }
                yield fixed(part);
            }
        };
    }

    private static Field fixed(String text) {
        byte[] bytes = text.getBytes(UTF_8);
        return _ -> bytes;
    }

    private static Field text(Function<Message, Object> value) {
        return message -> value.apply(message).toString().getBytes(UTF_8);
    }

    private static Field header(String name) {
        return message ->
                message.headers().reversed().stream()
                        .filter(header -> header.key().equals(name))
                        .findFirst()
                        .map(RecordHeader::value)
                        .orElse(null);
    }

    List<byte[]> fill(Message message) {
        List<byte[]> parts = new ArrayList<>(fields.size());
        for (Field field : fields) {
            byte[] bytes = field.of(message);
            if (bytes != null) {
                parts.add(bytes);
            }
        }
        return parts;
    }
}
