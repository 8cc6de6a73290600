package io.hadron.operations.decode;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.TypeRegistry;
import com.google.protobuf.WireFormat;
import java.io.IOException;

/**
 * Walks a message before Protobuf parses it. Two bytes can become hundreds in the parsed message,
 * and the printer would silently drop fields that the schema lacks.
 */
final class ProtoCheck {
    private static final int MESSAGE_BYTES = 256;
    private static final int FIELD_BYTES = 80;
    private static final int NUMBER_BYTES = 32;

    private final TypeRegistry types;
    private long roomBytes;

    ProtoCheck(TypeRegistry types, long roomBytes) {
        this.types = types;
        this.roomBytes = roomBytes;
    }

    void message(Descriptor type, CodedInputStream in, int depth) throws IOException {
        ValueFormat.checkDepth(depth);
        charge(MESSAGE_BYTES + 8L * type.toProto().getOneofDeclCount());
        // This bounds time: the printer visits each declared field, even of an empty message.
        charge(type.toProto().getFieldCount());
        if (type.getFullName().equals("google.protobuf.Any")) {
            any(in, depth);
            return;
        }
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            int number = WireFormat.getTagFieldNumber(tag);
            int wireType = WireFormat.getTagWireType(tag);
            FieldDescriptor field = type.findFieldByNumber(number);
            boolean delimited = wireType == WireFormat.WIRETYPE_LENGTH_DELIMITED;
            if (field == null
                    || wireType == WireFormat.WIRETYPE_START_GROUP
                    || !(wireType == field.getLiteType().getWireType()
                            || (delimited && field.isPackable()))) {
                throw unknown(type, number);
            }
            charge(FIELD_BYTES);
            if (delimited) {
                delimited(field, in, depth);
            } else {
                number(field, in);
            }
        }
    }

    private void delimited(FieldDescriptor field, CodedInputStream in, int depth)
            throws IOException {
        int length = in.readRawVarint32();
        int outer = in.pushLimit(length);
        if (field.getType() == FieldDescriptor.Type.MESSAGE) {
            message(field.getMessageType(), in, depth + 1);
        } else if (field.isPackable()) {
            while (!in.isAtEnd()) {
                charge(NUMBER_BYTES);
                number(field, in);
            }
        } else {
            charge(2L * length);
            in.skipRawBytes(length);
        }
        in.popLimit(outer);
    }

    private static void number(FieldDescriptor field, CodedInputStream in) throws IOException {
        switch (field.getLiteType().getWireType()) {
            case WireFormat.WIRETYPE_FIXED32 -> in.skipRawBytes(Integer.BYTES);
            case WireFormat.WIRETYPE_FIXED64 -> in.skipRawBytes(Long.BYTES);
            default -> {
                int value = (int) in.readRawVarint64();
                if (field.getType() == FieldDescriptor.Type.ENUM
                        && field.legacyEnumFieldTreatedAsClosed()
                        && field.getEnumType().findValueByNumber(value) == null) {
                    throw new IOException(
                            field.getEnumType().getFullName() + " has no value " + value);
                }
            }
        }
    }

    /** The printer parses the contents of an Any, from a copy at each level. */
    private void any(CodedInputStream in, int depth) throws IOException {
        String url = "";
        ByteString contents = ByteString.EMPTY;
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            int number = WireFormat.getTagFieldNumber(tag);
            if (number > Any.VALUE_FIELD_NUMBER
                    || WireFormat.getTagWireType(tag) != WireFormat.WIRETYPE_LENGTH_DELIMITED) {
                throw unknown(Any.getDescriptor(), number);
            }
            ByteString bytes = in.readBytes();
            charge(FIELD_BYTES + 2L * bytes.size());
            if (number == Any.VALUE_FIELD_NUMBER) {
                contents = bytes;
            } else {
                url = bytes.toStringUtf8();
            }
        }
        if (url.isEmpty() && contents.isEmpty()) {
            return;
        }
        Descriptor type = types.getDescriptorForTypeUrl(url);
        if (type == null) {
            throw new Undecodable("an Any holds a type that the schema does not import: " + url);
        }
        message(type, contents.newCodedInput(), depth + 1);
    }

    private static IOException unknown(Descriptor type, int number) {
        return new IOException(
                "the field "
                        + number
                        + " of "
                        + type.getFullName()
                        + " is unknown, or has another type");
    }

    private void charge(long bytes) throws Undecodable {
        roomBytes -= bytes;
        if (roomBytes < 0) {
            throw new Undecodable("its fields need too much memory");
        }
    }
}
