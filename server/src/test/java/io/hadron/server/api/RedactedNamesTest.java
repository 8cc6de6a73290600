package io.hadron.server.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.control.session.Identity;
import io.hadron.core.cluster.document.ChangeSet;
import io.hadron.core.cluster.planner.Planner;
import io.hadron.core.cluster.state.MetadataState;
import io.hadron.core.model.Kind;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.NamingText;
import io.hadron.core.model.NamingText.Mention;
import io.hadron.core.model.Place;
import io.hadron.core.model.Problem;
import io.hadron.core.model.ProblemCode;
import io.hadron.ddl.DdlParser;
import io.hadron.ddl.SourceFile;
import io.hadron.proto.wire.Failure;
import io.hadron.server.api.access.Guard;
import io.hadron.server.api.access.Needs;
import io.hadron.server.api.access.Redaction;
import io.hadron.server.api.access.RolePolicy;
import io.hadron.server.api.schema.SchemaWireCodec;
import io.hadron.server.session.RecordingFeed;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The caller may view the stream shop/open, and nothing in the namespace bank. */
class RedactedNamesTest {
    private static final MetadataState STATE =
            Shop.apply(
                    Shop.STATE,
                    "{kind: Role, metadata: {name: team}, spec: {allow: [{namespace: shop, publish: [open]}]}}");

    private final Redaction redaction =
            new Redaction(
                    new Guard(
                            RecordingFeed.CALLER.as(Identity.token("ci", List.of("team"))),
                            new RolePolicy(STATE),
                            () -> STATE,
                            _ -> Needs.EVERY_CALLER));

    private Failure refusal(ProblemCode code, NamingText text) {
        return redaction.of(
                SchemaWireCodec.rejected(List.of(new Problem(code, Place.NONE, text, "delete it")))
                        .failure());
    }

    @ParameterizedTest
    @CsvSource({"'the group ', ' loses '", "'die Gruppe ', ' verliert '", "'', '=>'"})
    void theObjectsDecideWhateverTheWords(String lead, String verb) {
        NamingText text =
                NamingText.of("")
                        .naming(Kind.GROUP, lead, "bank/secret")
                        .then(verb)
                        .naming(Kind.STREAM, "", "shop/open")
                        .then(verb)
                        .naming(Kind.STREAM, "", "shop/open2")
                        .then(verb + "Job/bank/secret");
        String shown =
                String.join(
                        verb, "another object", "shop/open", "another object", "another object");

        assertThat(redaction.of(new Redaction.Trimmed(0, List.of(text))).getWarningsList())
                .containsExactly(shown);
        for (ProblemCode code : List.of(ProblemCode.IN_USE, ProblemCode.ENDLESS_PIPELINE)) {
            Failure failure = refusal(code, text);
            assertThat(failure.getMessage()).isEqualTo(shown);
            assertThat(failure.toString()).doesNotContain("secret", "open2");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    IN_USE | Stream/shop/open cannot be deleted: Pipeline/bank/p needs it | Stream/shop/open cannot be deleted: another object needs it
                    IN_USE | shop/open/0: the group shop/g loses 1 | shop/open/0: another object loses 1
                    IN_USE | shop/open/0: the pipeline shop/p loses 1 | shop/open/0: another object loses 1
                    ENDLESS_PIPELINE | without end: bank/a -> Pipeline/bank/p -> shop/open -> Pipeline/bank/q -> bank/a | without end: another object -> another object -> shop/open -> another object -> another object
                    """)
    void theUnmarkedTextsOfReleasedNodesStayRedacted(ProblemCode code, String text, String shown) {
        assertThat(refusal(code, NamingText.of(text)).getMessage()).isEqualTo(shown);
    }

    @ParameterizedTest
    @CsvSource({"NewerKind/shop/open", "Stream/open", "''"})
    void anObjectThatCannotBeJudgedIsHiddenWithItsAdvice(String object) {
        Failure failure =
                refusal(
                        ProblemCode.IN_USE,
                        new NamingText("open", List.of(new Mention(object, 0, 4))));

        assertThat(failure.getMessage()).isEqualTo("another object");
        assertThat(failure.getProblems(0).getAdvice()).startsWith("ask an administrator");
    }

    @Test
    void thePlannerMarksTheStreamsOfARing() {
        String ring =
                "{kind: Pipeline, metadata: {name: ring}, spec: {input: stock, stages: [{name: a, outputs: [{name: b, stream: stock}]}]}}";
        var parsed =
                DdlParser.parse(
                        List.of(new SourceFile("ring.yaml", ring)), new NamespaceName("shop"));
        var plan =
                Planner.plan(
                        STATE, ChangeSet.apply("", parsed.documents(), ChangeSet.Options.NONE));

        assertThat(plan.problems().getFirst().text().mentions())
                .extracting(Mention::object)
                .containsExactly("Stream/shop/stock", "Stream/shop/stock");
    }

    @Test
    void aProblemAboutVisibleObjectsKeepsItsAdvice() {
        assertThat(
                        refusal(ProblemCode.IN_USE, NamingText.of("Stream/shop/open is in use"))
                                .getProblems(0)
                                .getAdvice())
                .isEqualTo("delete it");
    }

    @Test
    void noNameShowsThatReleasedNodesHide() {
        String name = "[\\w-]+/[\\w.~-]+";
        Pattern object =
                Pattern.compile(
                        "\\b((Stream|Group|Pipeline|Connector|Job|Account|Plugin|Schedule)/|the group |the pipeline )"
                                + name);
        Pattern inRing = Pattern.compile("(?<= )" + name + "(?= ->|$)");
        List<String> leads =
                List.of(
                        "",
                        "Stream/",
                        "Group/",
                        "Pipeline/",
                        "Connector/",
                        "Job/",
                        "Account/",
                        "Plugin/",
                        "Schedule/",
                        "the group ",
                        "the pipeline ",
                        "the group Job/");
        List<String> gaps = List.of(" ", " -> ", ". ", ",", "/", "'", "\n");
        Random random = new Random(1);
        for (int round = 0; round < 2_000; round++) {
            StringBuilder text = new StringBuilder();
            for (int i = 0; i < 5; i++) {
                text.append(gaps.get(random.nextInt(gaps.size())))
                        .append(leads.get(random.nextInt(leads.size())))
                        .append("bank/n")
                        .append(i);
            }
            String released = inRing.matcher(object.matcher(text).replaceAll("?")).replaceAll("?");
            String shown =
                    refusal(ProblemCode.ENDLESS_PIPELINE, NamingText.of(text.toString()))
                            .getMessage();
            for (int i = 0; i < 5; i++) {
                if (!released.contains("n" + i)) {
                    assertThat(shown).as("%s", text).doesNotContain("n" + i);
                }
            }
        }
    }
}
