package io.hadron.operations.backup.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.operations.Json;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The bytes of a manifest: one JSON object whose last field is the checksum of the bytes before it.
 */
final class ManifestCodec {
    static final int FORMAT = 3;
    static final int MAX_PACKS = 100_000;
    static final int MAX_BYTES = 20 << 20;

    /** Every format begins with its number, and may change all the rest. */
    private static final Pattern START = Pattern.compile("\\{\"format\":([0-9]{1,18})");

    private static final Pattern CLUSTER = Pattern.compile("\\P{Cc}{1,200}");
    private static final int BYTE_ORDER_MARK = 0xefbbbf;
    private static final int TRAILER_BYTES = trailer("").length() + 2 * Sha256.BYTES;

    private ManifestCodec() {}

    static byte[] encode(
            Manifest.Lineage lineage,
            Instant time,
            int streams,
            List<Pack> packs,
            Coverage coverage) {
        ObjectNode root =
                Json.object()
                        .put("format", coverage.manifestFormat())
                        .put("cluster", lineage.cluster())
                        .put("chain", lineage.chain())
                        .put("point", lineage.point())
                        .put("parent", lineage.parent())
                        .put("time", time.toString())
                        .put("streams", streams);
        ArrayNode items = coverage.addTo(root).putArray("packs");
        for (Pack pack : packs) {
            items.addObject()
                    .put("file", pack.file())
                    .put("size", pack.size())
                    .put("pieces", pack.pieces())
                    .put("sha256", pack.sha256());
        }
        return seal(root);
    }

    static byte[] seal(ObjectNode root) {
        String json = Json.compact(root);
        String body = json.substring(0, json.length() - 1);
        return (body + trailer(Sha256.of(StandardCharsets.UTF_8.encode(body))))
                .getBytes(StandardCharsets.UTF_8);
    }

    private static String trailer(String sha256) {
        return ",\"sha256\":\"" + sha256 + "\"}";
    }

    /** Drops the additions of editors: a byte order mark, and white space outside of texts. */
    private static ByteBuffer compact(ByteBuffer stored) {
        ByteBuffer compact = ByteBuffer.allocate(stored.limit());
        boolean marked =
                stored.limit() >= Integer.BYTES && stored.getInt(0) >>> 8 == BYTE_ORDER_MARK;
        boolean inText = false;
        boolean escaped = false;
        for (int at = marked ? 3 : 0; at < stored.limit(); at++) {
            byte next = stored.get(at);
            if (inText || " \t\r\n".indexOf(next) < 0) {
                compact.put(next);
            }
            inText ^= next == '"' && !escaped;
            escaped = next == '\\' && !escaped;
        }
        return compact.flip();
    }

    static Manifest decode(String file, ByteBuffer stored) {
        ByteBuffer bytes = compact(stored);
        String text = StandardCharsets.UTF_8.decode(bytes.duplicate()).toString();
        Matcher start = START.matcher(text);
        if (start.lookingAt() && Long.parseLong(start.group(1)) > FORMAT) {
            throw new BadFile(
                    file,
                    BadFile.Reason.NEWER,
                    "has the newer format "
                            + start.group(1)
                            + ", and this version reads up to format "
                            + FORMAT);
        }
        String sha256 = Sha256.of(bytes.slice(0, Math.max(0, bytes.limit() - TRAILER_BYTES)));
        try {
            Fields.require(text.endsWith(trailer(sha256)), "its checksum is wrong");
            JsonNode root = Fields.parse(text, 10 * MAX_PACKS + 1_000);
            Coverage coverage = Coverage.of(root);
            Fields.number(root, "format", coverage.manifestFormat(), coverage.manifestFormat());
            Manifest.Lineage lineage = lineage(root);
            Fields.require(
                    file.equals(FileName.manifest(lineage.chain(), lineage.point())),
                    "it is the manifest of point "
                            + lineage.point()
                            + " in chain "
                            + lineage.chain());
            return new Manifest(
                    lineage,
                    Instant.parse(Fields.text(root, "time")),
                    (int) Fields.number(root, "streams", 0, Integer.MAX_VALUE),
                    packs(root, lineage),
                    sha256,
                    stored.limit(),
                    coverage);
        } catch (IllegalArgumentException e) {
            throw BadFile.damaged(file, e.getMessage());
        } catch (DateTimeException e) {
            throw BadFile.damaged(file, "its time is invalid");
        }
    }

    private static Manifest.Lineage lineage(JsonNode root) {
        long chain = Fields.number(root, "chain", 1, FileName.MAX_POINT);
        long point = Fields.number(root, "point", chain, FileName.MAX_POINT);
        return new Manifest.Lineage(
                Fields.text(root, "cluster", CLUSTER),
                chain,
                point,
                point == chain ? "" : Fields.text(root, "parent", Sha256.FORM));
    }

    private static List<Pack> packs(JsonNode root, Manifest.Lineage lineage) {
        List<Pack> packs = new ArrayList<>();
        for (JsonNode item : root.path("packs")) {
            String file = Fields.text(item, "file");
            FileName name = FileName.parse(file);
            Fields.require(
                    name != null
                            && file.equals(
                                    FileName.pack(
                                            lineage.chain(),
                                            lineage.point(),
                                            name.run(),
                                            packs.size())),
                    "it names a file that is no pack of this point");
            int pieces = (int) Fields.number(item, "pieces", 1, Pack.MAX_PIECES);
            long size =
                    Fields.number(item, "size", (long) pieces * Piece.ENTRY_BYTES, Pack.MAX_BYTES);
            packs.add(new Pack(file, size, pieces, Fields.text(item, "sha256", Sha256.FORM)));
        }
        Fields.require(!packs.isEmpty(), "it names no pack");
        return packs;
    }
}
