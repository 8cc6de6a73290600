package io.hadron.core.cluster.planner;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.model.KafkaNames;
import io.hadron.core.model.LinkSpec;
import io.hadron.core.model.MirrorSpec.Linked;
import io.hadron.core.model.StreamSpec;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Supplies the omitted topic of a mirror. A document alone cannot know where its link leads. */
final class KafkaMirrors {
    private final Map<String, Boolean> isKafka = new TreeMap<>();

    KafkaMirrors(MetadataView state, List<DesiredObject> documents) {
        state.links().forEach(link -> isKafka.put(link.name(), link.spec().isKafka()));
        for (DesiredObject object : documents) {
            if (object.spec() instanceof LinkSpec link) {
                isKafka.put(object.ref().name(), link.isKafka());
            }
        }
    }

    DesiredObject completed(DesiredObject wish) {
        if (wish.spec() instanceof StreamSpec spec
                && spec.mirror() instanceof Linked source
                && !source.fromKafka()
                && source.stream().equals(wish.name())
                && isKafka.getOrDefault(source.link(), false)) {
            Linked named =
                    new Linked(
                            source.link(),
                            wish.name(),
                            source.kafkaGroups(),
                            KafkaNames.topic(wish.name()),
                            source.recordsOnly());
            return new DesiredObject(
                    wish.ref(),
                    wish.labels(),
                    spec.withMirror(named),
                    wish.omitted(),
                    wish.origin());
        }
        return wish;
    }
}
