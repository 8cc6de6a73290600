package io.hadron.operations.link;

import io.hadron.client.admin.ObjectRef;
import io.hadron.core.fields.StreamFields;
import io.hadron.ddl.DocumentView;
import io.hadron.ddl.SpecView;
import io.hadron.operations.DocumentViews;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Limits what the source's documents may use here, when a link applies them by itself. No
 * administrator has seen them, and they run after a promotion.
 */
final class LinkReach {
    private final String link;
    private final Map<ObjectRef, String> local;
    private final Map<String, Boolean> entered = new HashMap<>();

    /**
     * @param local the documents of this cluster
     */
    LinkReach(String link, Map<ObjectRef, String> local) {
        this.link = link;
        this.local = local;
    }

    /**
     * Returns the local streams and pipelines that a document would write to. Those that its
     * follower names already were an administrator's choice.
     */
    List<ObjectRef> exceeded(ObjectRef ref, DocumentView original) {
        List<ObjectRef> targets = targets(ref.namespace(), original);
        targets.removeAll(targets(ref.namespace(), read(ref)));
        targets.removeIf(this::allows);
        return targets;
    }

    private static List<ObjectRef> targets(String namespace, DocumentView document) {
        List<ObjectRef> all = new ArrayList<>(MirrorDocuments.outputs(namespace, document.spec()));
        document.callees().forEach(name -> all.add(new ObjectRef("Pipeline", namespace, name)));
        return all;
    }

    private boolean allows(ObjectRef target) {
        String namespace = target.namespace();
        if (!local.containsKey(target)) {
            // A mirror brings its connectors, which could use the accounts of the namespace.
            return !local.containsKey(new ObjectRef("Namespace", "", namespace))
                    || entered.computeIfAbsent(namespace, this::hasFollowersIn);
        }
        DocumentView here = read(target);
        return target.kind().equals("Pipeline")
                ? here.isMirror() && allows(new ObjectRef("Stream", namespace, here.input()))
                : here.spec().text(StreamFields.MIRROR_LINK).equals(link);
    }

    private boolean hasFollowersIn(String namespace) {
        return local.keySet().stream()
                .filter(ref -> ref.kind().equals("Stream") && ref.namespace().equals(namespace))
                .anyMatch(this::getsFollowers);
    }

    private boolean getsFollowers(ObjectRef stream) {
        SpecView spec = read(stream).spec();
        return spec.text(StreamFields.MIRROR_LINK).equals(link)
                && spec.text(StreamFields.MIRROR_STREAM).equals(MirrorDocuments.name(stream))
                && !spec.is(StreamFields.MIRROR_RECORDS_ONLY, true);
    }

    private DocumentView read(ObjectRef ref) {
        return DocumentViews.of(local.getOrDefault(ref, ""));
    }
}
