package io.hadron.core.model;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The names of the native groups of a Kafka share group, which has one for each topic. The first
 * has the share group's name. A further one is called like {@code billing.texts.1a2b3c4d}, and
 * names the share group in a label.
 *
 * <p>The rights on a share group cover its further groups. The checksum keeps that from reaching a
 * name that somebody else has chosen.
 */
public final class ShareGroupNames {
    public static final String LABEL = "kafka/share-group";

    /** Marks a group that a member of a share group has created. */
    public static final String CREATED_LABEL = "kafka/group";

    private static final int SUFFIX_LENGTH = ".1a2b3c4d".length();

    private ShareGroupNames() {}

    /** Returns the name of the further group that reads a stream. */
    public static String further(String shareGroup, String stream) {
        CRC32C checksum = new CRC32C();
        checksum.update((shareGroup + "/" + stream).getBytes(StandardCharsets.UTF_8));
        return stem(shareGroup + "." + stream)
                + "."
                + HexFormat.of().toHexDigits((int) checksum.getValue());
    }

    /** Returns the part of a text that fits before the checksum. */
    public static String stem(String text) {
        return text.substring(0, Math.min(text.length(), Names.MAX_LONG - SUFFIX_LENGTH));
    }

    /** Returns false for most other names, and so spares a look at the group. */
    public static boolean mayBeFurther(String name) {
        int dot = name.length() - SUFFIX_LENGTH;
        return dot > 0 && name.charAt(dot) == '.';
    }

    /** Returns the share group of a further group, or null for any other group. */
    public static @Nullable String owner(String name, String stream, Map<String, String> labels) {
        String owner = labels.get(LABEL);
        return owner != null
                        && Names.objectProblem(owner) == null
                        && further(owner, stream).equals(name)
                ? owner
                : null;
    }

    /** Returns the name of the share group to which a native group belongs. */
    public static QualifiedName shareGroup(QualifiedName group, GroupSpec spec, Labels labels) {
        String owner = owner(group.name().value(), spec.stream().value(), labels.values());
        return owner == null ? group : group.sibling(new ObjectName(owner));
    }
}
