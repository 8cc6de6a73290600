package io.hadron.core.model;

import org.jspecify.annotations.Nullable;

/** The names of the groups that remember which dead letters were sent back or purged. */
public final class RedriveMarks {
    public static final String GROUP_PREFIX = "redrive.";
    public static final String PIPELINE_PREFIX = "redrive-pipeline.";
    private static final String PURGED_OF_GROUP = "redrive-purged.";
    private static final String PURGED_OF_PIPELINE = "redrive-purged-pipeline.";

    private RedriveMarks() {}

    public static String ofGroup(String group) {
        String name = GROUP_PREFIX + group;
        return name.length() <= 100 ? name : name.substring(0, 100);
    }

    public static String ofPipeline(String pipeline) {
        return fitting(PIPELINE_PREFIX, pipeline);
    }

    /** Returns the group whose head is the offset below which an owner's letters are purged. */
    public static String ofPurges(boolean pipeline, String owner) {
        return fitting(pipeline ? PURGED_OF_PIPELINE : PURGED_OF_GROUP, owner);
    }

    private static String fitting(String prefix, String owner) {
        String name = prefix + owner;
        return name.length() <= 100
                ? name
                : name.substring(0, 90) + "." + Integer.toHexString(owner.hashCode());
    }

    public static boolean isOfPurges(String group) {
        return group.startsWith(PURGED_OF_GROUP) || group.startsWith(PURGED_OF_PIPELINE);
    }

    /** Returns the owner that the name of a group of purges spells, or null. */
    public static @Nullable ObjectRef purger(String namespace, String group) {
        String owner = group.substring(group.indexOf('.') + 1);
        if (!isOfPurges(group)
                || Names.namespaceProblem(namespace) != null
                || Names.objectProblem(owner) != null) {
            return null;
        }
        return new ObjectRef(
                group.startsWith(PURGED_OF_GROUP) ? Kind.GROUP : Kind.PIPELINE, namespace, owner);
    }

    public static boolean isName(String group) {
        return group.startsWith(GROUP_PREFIX)
                || group.startsWith(PIPELINE_PREFIX)
                || isOfPurges(group);
    }
}
