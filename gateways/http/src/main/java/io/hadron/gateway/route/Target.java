package io.hadron.gateway.route;

import io.hadron.core.model.Names;
import io.hadron.core.model.Spelling;
import io.hadron.operations.OperationFailure;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The address of a request.
 *
 * @param segments the decoded parts of the path after the prefix; empty if it has another prefix
 */
record Target(String path, List<String> segments, Map<String, List<String>> query) {

    static Target parse(String target) {
        String[] parts = target.split("\\?", 2);
        String path = parts[0];
        List<String> segments =
                path.startsWith(Route.PREFIX + "/")
                        ? Stream.of(path.substring(Route.PREFIX.length() + 1).split("/", -1))
                                .map(Target::decode)
                                .toList()
                        : List.of();
        return new Target(path, segments, parts.length == 1 ? Map.of() : query(parts[1]));
    }

    private static Map<String, List<String>> query(String text) {
        Map<String, List<String>> query = new LinkedHashMap<>();
        for (String pair : text.replace('+', ' ').split("&", -1)) {
            if (!pair.isEmpty()) {
                String[] sides = pair.split("=", 2);
                query.computeIfAbsent(decode(sides[0]), _ -> new ArrayList<>())
                        .add(sides.length == 1 ? "" : decode(sides[1]));
            }
        }
        return query;
    }

    /** The JDK's decoder replaces malformed bytes, which would silently change a key. */
    private static String decode(String text) {
        ByteBuffer bytes = ByteBuffer.allocate(text.length());
        try {
            int at = 0;
            while (at < text.length()) {
                boolean escape = text.charAt(at) == '%';
                bytes.put(
                        (byte)
                                (escape
                                        ? HexFormat.fromHexDigits(text, at + 1, at + 3)
                                        : text.charAt(at)));
                at += escape ? 3 : 1;
            }
            return StandardCharsets.UTF_8.newDecoder().decode(bytes.flip()).toString();
        } catch (CharacterCodingException
                | IllegalArgumentException
                | IndexOutOfBoundsException e) {
            throw OperationFailure.usage(
                    "the address is not percent-encoded UTF-8",
                    "Encode each value, and write a percent sign as %25.");
        }
    }

    /** Refuses unknown, doubled, malformed and missing parameters. */
    void check(Route route) {
        query.forEach((name, values) -> {
            Param<?> param = route.param(name).orElse(null);
            if (param != null) {
                if (values.size() > 1 && !param.isRepeated()) {
                    throw OperationFailure.usage(
                            "the parameter " + name + " is given more than once", "Give it once.");
                }
                values.forEach(param::parse);
            } else if (!route.is(Route.Trait.ANY_PARAMS)) {
                throw unknown(name, route);
            }
        });
        for (Param<?> param : route.params()) {
            if (param.isRequired() && !query.containsKey(param.name())) {
                throw OperationFailure.usage(
                        "the parameter " + param.name() + " is missing",
                        "Add " + param.name() + "= to the address: " + param.description());
            }
        }
    }

    private static OperationFailure unknown(String name, Route route) {
        List<String> known = route.params().stream().map(Param::name).toList();
        String advice =
                known.isEmpty()
                        ? "Leave it out."
                        : Spelling.didYouMean(name, known)
                                + " This route takes "
                                + String.join(", ", known)
                                + ".";
        return OperationFailure.usage("unknown parameter " + Names.quoted(name), advice.strip());
    }
}
