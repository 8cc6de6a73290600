package io.hadron.operations.decode;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.squareup.wire.Syntax;
import com.squareup.wire.schema.Field;
import com.squareup.wire.schema.Location;
import com.squareup.wire.schema.internal.parser.EnumElement;
import com.squareup.wire.schema.internal.parser.FieldElement;
import com.squareup.wire.schema.internal.parser.MessageElement;
import com.squareup.wire.schema.internal.parser.OneOfElement;
import com.squareup.wire.schema.internal.parser.ProtoFileElement;
import com.squareup.wire.schema.internal.parser.ProtoParser;
import com.squareup.wire.schema.internal.parser.TypeElement;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Turns the text of a .proto file into a descriptor. Protobuf's Java library has no parser, so Wire
 * parses the text. Names of types are resolved later, by Protobuf.
 */
final class ProtoText {
    private static final Pattern MAP = Pattern.compile("map<(\\w+), *([\\w.]+)>");
    private static final Pattern SCALAR =
            Pattern.compile("double|float|bool|string|bytes|([su]?int|s?fixed)(32|64)");

    private final boolean proto3;

    private ProtoText(boolean proto3) {
        this.proto3 = proto3;
    }

    static FileDescriptorProto.Builder parse(String name, String text) {
        ProtoFileElement parsed = ProtoParser.Companion.parse(Location.get(name), text);
        ProtoText converter = new ProtoText(parsed.getSyntax() == Syntax.PROTO_3);
        DescriptorProto.Builder types = converter.types(parsed.getTypes());
        return FileDescriptorProto.newBuilder()
                .setSyntax(converter.proto3 ? "proto3" : "proto2")
                .setPackage(Objects.requireNonNullElse(parsed.getPackageName(), ""))
                .addAllDependency(parsed.getImports())
                .addAllDependency(parsed.getPublicImports())
                .addAllDependency(parsed.getWeakImports())
                .addAllMessageType(types.getNestedTypeList())
                .addAllEnumType(types.getEnumTypeList());
    }

    private DescriptorProto.Builder types(List<TypeElement> types) {
        DescriptorProto.Builder scope = DescriptorProto.newBuilder();
        for (TypeElement type : types) {
            if (type instanceof MessageElement message) {
                scope.addNestedType(message(message));
            } else if (type instanceof EnumElement choices) {
                EnumDescriptorProto.Builder built =
                        scope.addEnumTypeBuilder().setName(choices.getName());
                choices.getConstants()
                        .forEach(each ->
                                built.addValueBuilder()
                                        .setName(each.getName())
                                        .setNumber(each.getTag()));
            }
        }
        return scope;
    }

    private DescriptorProto.Builder message(MessageElement parsed) {
        // Declared messages go before the entries of maps: a record's indexes count only the text.
        DescriptorProto.Builder message = types(parsed.getNestedTypes()).setName(parsed.getName());
        if (parsed.getOptions().stream()
                .anyMatch(option ->
                        option.getName().equals("map_entry")
                                && option.getValue().toString().equals("true"))) {
            message.getOptionsBuilder().setMapEntry(true);
        }
        for (OneOfElement choice : parsed.getOneOfs()) {
            for (FieldElement field : choice.getFields()) {
                add(message, field).setOneofIndex(message.getOneofDeclCount());
            }
            message.addOneofDeclBuilder().setName(choice.getName());
        }
        for (FieldElement field : parsed.getFields()) {
            FieldDescriptorProto.Builder added = add(message, field);
            if (proto3 && field.getLabel() == Field.Label.OPTIONAL) {
                added.setProto3Optional(true).setOneofIndex(message.getOneofDeclCount());
                message.addOneofDeclBuilder().setName("_" + field.getName());
            }
        }
        return message;
    }

    private static FieldDescriptorProto.Builder add(
            DescriptorProto.Builder message, FieldElement field) {
        String type = field.getType();
        boolean repeated = field.getLabel() == Field.Label.REPEATED;
        Matcher map = MAP.matcher(type);
        if (map.matches()) {
            type = "Map_" + field.getName() + "_Entry";
            repeated = true;
            DescriptorProto.Builder entry = message.addNestedTypeBuilder().setName(type);
            entry.getOptionsBuilder().setMapEntry(true);
            add(entry, "key", 1, map.group(1));
            add(entry, "value", 2, map.group(2));
        }
        FieldDescriptorProto.Builder added = add(message, field.getName(), field.getTag(), type);
        return repeated ? added.setLabel(FieldDescriptorProto.Label.LABEL_REPEATED) : added;
    }

    private static FieldDescriptorProto.Builder add(
            DescriptorProto.Builder message, String name, int number, String type) {
        FieldDescriptorProto.Builder field =
                message.addFieldBuilder().setName(name).setNumber(number);
        return SCALAR.matcher(type).matches()
                ? field.setType(
                        FieldDescriptorProto.Type.valueOf("TYPE_" + type.toUpperCase(Locale.ROOT)))
                : field.setTypeName(type);
    }
}
