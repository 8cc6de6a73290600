package io.hadron.ddl;

import io.hadron.core.cluster.MetadataView;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.cluster.document.Origin;
import io.hadron.core.model.Kind;
import io.hadron.core.model.ObjectRef;
import io.hadron.core.model.Place;
import io.hadron.core.model.Problem;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.model.WorkSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks the settings of the Accounts that Kafka connectors use. An Account has no type, so its
 * document alone cannot tell. The plugin checks again, also the values.
 */
public final class KafkaAccounts {
    public static final List<String> SETTINGS =
            List.of(
                    "client.rack",
                    "compression.type",
                    "max.partition.fetch.bytes",
                    "max.request.size",
                    "sasl.mechanism",
                    "security.protocol");

    private KafkaAccounts() {}

    /** Looks only at pairs of which the documents hold the connector or the Account. */
    public static List<Problem> problems(MetadataView view, List<DesiredObject> documents) {
        Map<ObjectRef, WorkSpec> specs = new TreeMap<>();
        Map<ObjectRef, Origin> given = new HashMap<>();
        view.work().forEach(info -> specs.put(info.ref(), info.spec()));
        for (DesiredObject document : documents) {
            if (document.spec() instanceof WorkSpec work) {
                specs.put(document.ref(), work);
                given.put(document.ref(), document.origin());
            }
        }
        List<Problem> problems = new ArrayList<>();
        specs.forEach((user, spec) -> {
            String name = spec.account();
            if (name == null
                    || spec.codes().stream().noneMatch(code -> code.name().equals("kafka"))) {
                return;
            }
            ObjectRef account = new ObjectRef(Kind.ACCOUNT, user.namespace(), name);
            Origin origin = given.getOrDefault(account, given.get(user));
            WorkSpec used = specs.get(account);
            if (origin == null || used == null) {
                return;
            }
            for (String setting : used.config().keySet()) {
                if (!SETTINGS.contains(setting)) {
                    String field = given.containsKey(account) ? "config." + setting : "account";
                    problems.add(refusal(account, setting, origin.of("spec." + field)));
                }
            }
        });
        return problems.stream().distinct().toList();
    }

    private static Problem refusal(ObjectRef account, String setting, Place place) {
        return new Problem(
                ProblemCode.INVALID_VALUE,
                place,
                account + ": config." + setting + " is not allowed for Kafka",
                "use only " + String.join(", ", SETTINGS));
    }
}
