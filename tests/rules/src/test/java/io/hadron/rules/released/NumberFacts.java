package io.hadron.rules.released;

import static io.hadron.rules.Project.ROOT;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.hadron.core.consumer.ConsumerEntryCodec;
import io.hadron.core.machine.MalformedConsumerDataException;
import io.hadron.core.model.ProblemCode;
import io.hadron.proto.ErrorCode;
import io.hadron.proto.wire.CrcCommand;
import io.hadron.proto.wire.MetadataRequest;
import io.hadron.proto.wire.peer.NodeMessage;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Numbers on disk and wire, and the codes of errors. */
final class NumberFacts {
    private static final int BYTE = 256;

    private final Facts facts = new Facts();

    private NumberFacts() {}

    static Facts all() throws ReflectiveOperationException, IOException {
        NumberFacts numbers = new NumberFacts();
        for (ErrorCode code : ErrorCode.values()) {
            numbers.facts.add(
                    "error/" + code.name(),
                    code.number()
                            + (code.retryable() ? ", retry" : ", no retry")
                            + (code.mayTakeEffect() ? ", UNKNOWN" : ", DEFINITE"));
        }
        for (ProblemCode code : ProblemCode.values()) {
            numbers.facts.add("problem/" + code.name());
        }
        numbers.addNumberedEnums();
        for (int type = 0; type < BYTE; type++) {
            if (isConsumerEntry(type)) {
                numbers.facts.add("consumer entry/" + type);
            }
        }
        List.of(
                        MetadataRequest.getDescriptor().getFile(),
                        CrcCommand.getDescriptor().getFile(),
                        NodeMessage.getDescriptor().getFile())
                .forEach(numbers::add);
        return numbers.facts;
    }

    /** An unknown type is refused by name; a known one lacks its fields here. */
    static boolean isConsumerEntry(int type) {
        try {
            ConsumerEntryCodec.decode(ByteBuffer.wrap(new byte[] {1, (byte) type}));
            return true;
        } catch (MalformedConsumerDataException e) {
            return !String.valueOf(e.getMessage()).contains("unknown type");
        }
    }

    /** Every enum of these modules whose constants have a number. */
    private void addNumberedEnums() throws ReflectiveOperationException, IOException {
        for (String module : List.of("proto", "core", "storage")) {
            Path sources = ROOT.resolve(module).resolve("src/main/java");
            try (Stream<Path> files = Files.walk(sources)) {
                for (Path file : files.filter(Sources::isType).toList()) {
                    addNumbersOf(Sources.load(sources, file));
                }
            }
        }
    }

    private void addNumbersOf(Class<?> type) throws ReflectiveOperationException {
        if (type.isEnum()) {
            addNumbers(type);
        }
        for (Class<?> nested : type.getDeclaredClasses()) {
            addNumbersOf(nested);
        }
    }

    private void addNumbers(Class<?> type) throws ReflectiveOperationException {
        Optional<Field> number =
                Arrays.stream(type.getDeclaredFields())
                        .filter(field -> field.getType() == int.class)
                        .filter(field -> Set.of("number", "code", "id").contains(field.getName()))
                        .findFirst();
        if (number.isPresent()) {
            number.get().setAccessible(true);
            for (Object constant : type.getEnumConstants()) {
                String name = type.getName().substring(type.getPackageName().length() + 1);
                facts.add(
                        "number/" + name.replace('$', '.') + "/" + ((Enum<?>) constant).name(),
                        String.valueOf(number.get().getInt(constant)));
            }
        }
    }

    private void add(FileDescriptor file) {
        file.getMessageTypes().forEach(this::add);
        file.getEnumTypes().forEach(this::add);
    }

    private void add(Descriptor message) {
        for (FieldDescriptor field : message.getFields()) {
            String type =
                    switch (field.getType()) {
                        case MESSAGE -> field.getMessageType().getFullName();
                        case ENUM -> field.getEnumType().getFullName();
                        default -> field.getType().name().toLowerCase(Locale.ROOT);
                    };
            facts.add(
                    "wire/" + message.getFullName() + "/" + field.getNumber(),
                    field.getName() + ", " + (field.isRepeated() ? "repeated " : "") + type);
        }
        message.getNestedTypes().forEach(this::add);
        message.getEnumTypes().forEach(this::add);
    }

    private void add(EnumDescriptor type) {
        for (EnumValueDescriptor value : type.getValues()) {
            facts.add("wire/" + type.getFullName() + "/" + value.getNumber(), value.getName());
        }
    }
}
