package io.hadron.core.model;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The dead letters of a group without {@code deadLetter}. They live in the stream {@code
 * group~billing~letters}, and a group of the same name remembers which were sent back. Both are
 * created for the first letter, and deleted with their owner.
 *
 * <p>The name has no id, so it is the same in mirrors and after a restore.
 */
public final class OwnLetters {
    private static final Pattern NAME =
            Pattern.compile("group~(?!\\.\\.?~)([-\\w.]{1,100})~letters");

    private OwnLetters() {}

    /**
     * Tells whether a group keeps the messages that it gives up. Workers park their failures
     * themselves, and no redrive could write to a system stream.
     */
    public static boolean areKept(int featureLevel, QualifiedName group, GroupSpec spec) {
        return featureLevel >= FeatureLevel.SAFE_DEFAULTS
                && spec.deadLetter() == null
                && !spec.choices().noLetters()
                && !group.name().isOwned()
                && !group.namespace().equals(NamespaceName.SYSTEM);
    }

    /** Returns the name of a group's stream. Both names are without the namespace. */
    public static String nameFor(String group) {
        return "group~" + group + "~letters";
    }

    /** Returns the full name of the stream of a group that is not owned itself. */
    public static QualifiedName of(QualifiedName group) {
        return group.sibling(new ObjectName(nameFor(group.name().value())));
    }

    public static boolean isName(String name) {
        return owner(name) != null;
    }

    /** Returns the group that owns the stream or group of this name, or null. */
    public static @Nullable String owner(String name) {
        if (!name.startsWith("group~")) {
            return null;
        }
        Matcher parts = NAME.matcher(name);
        return parts.matches() ? parts.group(1) : null;
    }
}
