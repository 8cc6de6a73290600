package io.hadron.ddl;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.model.DataSize;
import io.hadron.core.model.GroupSpec;
import io.hadron.core.model.NamespaceName;
import io.hadron.core.model.ObjectName;
import io.hadron.core.model.Problem;
import io.hadron.core.model.ProblemCode;
import io.hadron.core.model.QualifiedName;
import io.hadron.core.model.StartPosition;
import io.hadron.core.model.StreamSpec;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class DdlParserTest {
    @Test
    void aStreamIsReadWithItsPlaces() {
        DesiredObject stream =
                only(
                        """
                        # orders of the shop
                        kind: Stream
                        metadata: {namespace: shop, name: orders, labels: {team: sales}}
                        spec:
                          partitions: 3
                          replicas: 3
                          retention: {time: 7d, size: 10GiB}
                        """);
        assertThat(stream.name()).isEqualTo(QualifiedName.of("shop", "orders"));
        assertThat(stream.labels().values()).containsEntry("team", "sales");
        StreamSpec spec = (StreamSpec) stream.spec();
        assertThat(spec.partitions()).isEqualTo(3);
        assertThat(spec.replicas()).isEqualTo(3);
        assertThat(spec.retention().time()).isEqualTo(Duration.ofDays(7));
        assertThat(spec.retention().size()).isEqualTo(DataSize.parse("10GiB"));
        assertThat(spec.maxRecordSize()).isEqualTo(StreamSpec.DEFAULT_MAX_RECORD_SIZE);
        assertThat(stream.origin().place()).hasToString("a.yaml:2");
        assertThat(stream.origin().of("spec.partitions")).hasToString("a.yaml:5");
        assertThat(stream.origin().of("spec.maxRecordSize")).hasToString("a.yaml:2");
    }

    @Test
    void aGroupIsReadWithDefaults() {
        DesiredObject group = only("kind: Group\nmetadata: {name: g}\nspec: {stream: orders}\n");
        assertThat(group.name()).isEqualTo(QualifiedName.of("default", "g"));
        GroupSpec spec = (GroupSpec) group.spec();
        assertThat(spec.delivery().maxDeliveries()).isEqualTo(10);
        assertThat(spec.start()).isEqualTo(new StartPosition.First());
        assertThat(spec.deadLetter()).isNull();
    }

    @Test
    void aGroupIsReadWithAllItsFields() {
        DesiredObject group =
                only(
                        """
                        kind: Group
                        metadata: {namespace: shop, name: billing}
                        spec: {stream: orders, ordering: none, maxInFlight: 64,
                          maxDeliveries: 5, backoff: {from: 2s, to: 3m}, ackTimeout: 30s,
                          deadLetter: orders-dlq, openTransactions: skip,
                          maxOutstanding: 5000, start: 2026-01-31T08:00:00Z}
                        """);
        GroupSpec spec = (GroupSpec) group.spec();
        assertThat(spec.delivery().maxInFlight()).isEqualTo(64);
        assertThat(spec.delivery().backoff().to()).isEqualTo(Duration.ofMinutes(3));
        assertThat(spec.delivery().ackTimeout()).isEqualTo(Duration.ofSeconds(30));
        assertThat(spec.delivery().maxOutstanding()).isEqualTo(5_000);
        assertThat(spec.deadLetter()).isEqualTo(new ObjectName("orders-dlq"));
        assertThat(spec.start()).isInstanceOf(StartPosition.AtTime.class);
    }

    @Test
    void oneEndOfABackoffIsEnough() {
        assertThat(
                        problems(
                                "kind: Group\nmetadata: {name: g}\nspec: {stream: s, backoff: {from: 1h}}"))
                .isEmpty();
        assertThat(
                        problems(
                                "kind: Group\nmetadata: {name: g}\nspec: {stream: s, backoff: {to: 10ms}}"))
                .isEmpty();
    }

    @Test
    void jsonIsYaml() {
        assertThat(
                        only(
                                "{\"kind\": \"Stream\", \"metadata\": {\"name\": \"a\"}, \"spec\": {\"partitions\": 2}}"))
                .extracting(DesiredObject::spec)
                .isInstanceOf(StreamSpec.class);
    }

    @Test
    void oneBrokenDocumentDoesNotHideTheOthers() {
        DdlResult result =
                DdlParser.parse(
                        List.of(
                                new SourceFile(
                                        "one.yaml",
                                        """
                                        kind: Stream
                                        metadata: {name: a
                                        ---
                                        kind: Stream
                                        metadata: {name: b}
                                        spec: {partitons: 3}
                                        ---
                                        kind: Stream
                                        metadata: {name: c}
                                        """),
                                new SourceFile("two.yaml", "kind: Steam\nmetadata: {name: d}\n")));
        assertThat(result.problems())
                .extracting(problem -> problem.place() + " " + problem.code())
                .containsExactly(
                        "one.yaml:2 INVALID_YAML",
                        "one.yaml:6 UNKNOWN_FIELD",
                        "two.yaml:1 INVALID_VALUE");
        assertThat(result.problems().get(1).advice()).isEqualTo("did you mean 'partitions'?");
        assertThat(result.problems().get(2).advice()).isEqualTo("did you mean 'Stream'?");
        assertThat(result.documents()).extracting(d -> d.ref().name()).containsExactly("c");
        assertThat(result.broken())
                .extracting(Object::toString)
                .containsExactly("Stream/default/b");
    }

    @Test
    void aliasBombsAnchorsAndTagsAreRefused() {
        String bomb =
                """
                a: &a ["lol","lol","lol","lol","lol","lol","lol","lol","lol"]
                b: &b [*a,*a,*a,*a,*a,*a,*a,*a,*a]
                c: &c [*b,*b,*b,*b,*b,*b,*b,*b,*b]
                d: &d [*c,*c,*c,*c,*c,*c,*c,*c,*c]
                e: &e [*d,*d,*d,*d,*d,*d,*d,*d,*d]
                """;
        assertThat(codes(bomb)).containsExactly(ProblemCode.INVALID_YAML);
        assertThat(codes("kind: !!javax.script.ScriptEngineManager [a]"))
                .containsExactly(ProblemCode.INVALID_YAML);
        assertThat(codes("kind: !!str Stream")).containsExactly(ProblemCode.INVALID_YAML);
        assertThat(codes("? [a, b]\n: c\n")).containsExactly(ProblemCode.INVALID_YAML);
    }

    @Test
    void depthAndSizeAreBounded() {
        assertThat(codes("[".repeat(100_000))).containsExactly(ProblemCode.TOO_LARGE);
        assertThat(codes("{a: ".repeat(100_000))).containsExactly(ProblemCode.TOO_LARGE);
        assertThat(codes("- ".repeat(100_000))).containsExactly(ProblemCode.TOO_LARGE);
        assertThat(codes("a: [" + "1,".repeat(100_000) + "]"))
                .containsExactly(ProblemCode.TOO_LARGE);
        assertThat(codes("a: " + "x".repeat(100_000))).containsExactly(ProblemCode.TOO_LARGE);
        assertThat(codes("x".repeat(5 << 20))).containsExactly(ProblemCode.TOO_LARGE);
        assertThat(codes("\u20ac".repeat(2 << 20))).containsExactly(ProblemCode.TOO_LARGE);
    }

    @Test
    void tooManyDocumentsAndProblemsAreBounded() {
        DdlResult many =
                parse("--- {kind: Stream, metadata: {name: a}}\n".repeat(DdlLimits.MAX_DOCUMENTS));
        assertThat(many.documents()).hasSize(DdlLimits.MAX_DOCUMENTS);
        assertThat(many.problems()).isEmpty();

        DdlResult broken = parse("--- {kind: Stream, metadata: {nam: a}}\n".repeat(15_000));
        assertThat(broken.documents()).isEmpty();
        assertThat(broken.problems()).hasSizeBetween(1_000, 1_001);
        assertThat(codes("---\n".repeat(1_000_000))).containsExactly(ProblemCode.TOO_LARGE);
    }

    @Test
    void theHeapBoundsTheWorkThatShortDocumentsCause() {
        String pipeline =
                "--- {kind: Pipeline, metadata: {name: p}, spec: {input: s, stages: [%s]}}\n"
                        .formatted("{name: a},".repeat(100));
        for (String text : List.of(pipeline.repeat(3_000), "#\n".repeat(1_000_000))) {
            DdlResult result =
                    DdlParser.parse(
                            List.of(new SourceFile("a.yaml", text)),
                            NamespaceName.DEFAULT,
                            64 << 20);
            assertThat(result.documents()).isEmpty();
            assertThat(result.problems())
                    .singleElement()
                    .asString()
                    .contains("a quarter of the heap of 64 MiB", "in parts");
        }
    }

    @Test
    void duplicateKeysAreFoundAtAnyDepth() {
        assertThat(
                        problems(
                                """
                                kind: Stream
                                metadata: {name: a, name: b}
                                spec:
                                  retention:
                                    time: 1d
                                    time: 2d
                                kind: Stream
                                """))
                .extracting(problem -> problem.place().line() + " " + problem.code())
                .containsExactly("2 DUPLICATE_FIELD", "6 DUPLICATE_FIELD", "7 DUPLICATE_FIELD");
    }

    @Test
    void everyWrongFieldIsReported() {
        assertThat(
                        problems(
                                """
                                kind: Stream
                                metadata: {namespace: -x, name: ../etc}
                                spec:
                                  type: Fancy
                                  partitions: 0
                                  replicas: three
                                  retention: {time: 5, size: 1KiB}
                                  maxRecordSize: 1GiB
                                extra: 1
                                """))
                .extracting(problem -> problem.place().line() + " " + problem.code())
                .containsExactlyInAnyOrder(
                        "2 INVALID_NAME",
                        "2 INVALID_NAME",
                        "4 INVALID_VALUE",
                        "5 INVALID_VALUE",
                        "6 INVALID_VALUE",
                        "7 INVALID_VALUE",
                        "7 INVALID_VALUE",
                        "8 INVALID_VALUE",
                        "9 UNKNOWN_FIELD");
    }

    @Test
    void whatIsKnownButNotThereYetIsSaidSo() {
        assertThat(codes("kind: User\nmetadata: {name: a}"))
                .containsExactly(ProblemCode.NOT_AVAILABLE_YET);
    }

    @Test
    void dedupeNeedsAnOutTableAndOnFailureNeedsKeyOrder() {
        String stream = "kind: Stream\nmetadata: {name: a}\nspec: ";
        assertThat(codes(stream + "{type: OutTable, dedupe: {horizon: 30d}}")).isEmpty();
        assertThat(codes(stream + "{dedupe: {horizon: 30d}}"))
                .containsExactly(ProblemCode.INVALID_VALUE);
        String group = "kind: Group\nmetadata: {name: a}\nspec: ";
        assertThat(codes(group + "{stream: s, ordering: key, onFailure: skip}")).isEmpty();
        assertThat(codes(group + "{stream: s, onFailure: skip}"))
                .containsExactly(ProblemCode.INVALID_VALUE);
    }

    @Test
    void oddTextsAreRefusedAndEscaped() {
        assertThat(codes("kind: Stream\nmetadata: {name: \"a\u0000b\"}"))
                .containsExactly(ProblemCode.INVALID_YAML);
        List<Problem> escaped = problems("kind: Stream\nmetadata: {name: \"a\\0\\e[31mb\"}");
        assertThat(escaped).extracting(Problem::code).containsExactly(ProblemCode.INVALID_NAME);
        assertThat(escaped.getFirst().toString()).matches("[ -~]+").contains("\\u0000");
        assertThat(codes("kind: Stream\nmetadata: {name: \u043erders}"))
                .containsExactly(ProblemCode.INVALID_NAME);
        assertThat(codes("kind: Stream\nmetadata: {name: " + "n".repeat(9_000) + "}"))
                .containsExactly(ProblemCode.INVALID_NAME);
        assertThat(DdlParser.parse(List.of(new SourceFile("a\u001b[31m\n.yaml", "x"))).problems())
                .allSatisfy(problem -> assertThat(problem.toString()).matches("[ -~]+"));
    }

    @Test
    void emptyFilesAndCommentsAreNothing() {
        for (String text :
                new String[] {"", "\n", "# nothing\n", "---\n---\n", "---\n...\n", "~"}) {
            DdlResult result = parse(text);
            assertThat(result.problems()).isEmpty();
            assertThat(result.documents()).isEmpty();
        }
    }

    static DdlResult parse(String text) {
        return DdlParser.parse(List.of(new SourceFile("a.yaml", text)));
    }

    private static DesiredObject only(String text) {
        DdlResult result = parse(text);
        assertThat(result.problems()).isEmpty();
        assertThat(result.documents()).hasSize(1);
        return result.documents().getFirst();
    }

    private static List<Problem> problems(String text) {
        return parse(text).problems();
    }

    private static List<ProblemCode> codes(String text) {
        return problems(text).stream().map(Problem::code).toList();
    }

    @Test
    void documentsMayBeSavedInAnyWay() {
        String clean =
                "kind: Stream\nmetadata: {name: a}\nspec: {partitions: 3}\n---\nkind: Stream\nmetadata: {name: b}\n";
        for (String text :
                List.of(
                        clean,
                        "\ufeff" + clean,
                        clean.replace("\n", "\r\n"),
                        clean.replace("---\n", "---\n---\n\ufeff"),
                        clean.replace(": 3", ": \"3\"") + "...\n---\n")) {
            DdlResult result = DdlParser.parse(List.of(new SourceFile("a.yaml", text)));
            assertThat(result.problems()).as(text).isEmpty();
            assertThat(result.documents())
                    .extracting(document ->
                            document.omitted().partitions()
                                    ? null
                                    : ((StreamSpec) document.spec()).partitions())
                    .containsExactly(3, null);
        }
    }

    private static List<String> told(String text) {
        return DdlParser.parse(List.of(new SourceFile("a.yaml", text))).problems().stream()
                .map(problem -> problem.place().line() + ": " + problem.message())
                .toList();
    }

    @Test
    void oneMistakeIsOneProblem() {
        assertThat(told("kind: Stream\n")).containsExactly("1: metadata is missing");
        assertThat(told("kind: Stream\nmetadata: 5\n"))
                .containsExactly("2: metadata: must be a mapping, with fields below it");
        assertThat(told("kind: Group\nmetadata: {name: g}\n"))
                .containsExactly("1: spec.stream is missing");
    }

    @Test
    void problemsComeInTheOrderOfTheFile() {
        assertThat(
                        told(
                                "spec: {partitions: x}\nmetadat: 1\nkind: Stream\nmetadata:\n  name: a\n  nam: b\n"))
                .extracting(problem -> problem.substring(0, 2))
                .containsExactly("1:", "2:", "6:");
    }

    @Test
    void charactersOfWordProcessorsAreNamed() {
        assertThat(told("kind:\u00a0Stream\nmetadata: {name: a}\n").getFirst())
                .contains("holds a space that YAML does not accept (U+00A0)");
        assertThat(
                        told("kind: Stream\nmetadata: {name: a, labels: {team: \u201cx\u201d}}\n")
                                .getFirst())
                .contains("typographic quotation marks");
    }

    @Test
    void startsAreTimesAsPeopleWriteThem() {
        String group = "kind: Group\nmetadata: {name: g}\nspec: {stream: s, start: %s}\n";
        for (String start : List.of("2026-01-31", "2026-01-31 00:00", "\"@1769817600\"")) {
            DesiredObject read = only(group.formatted(start));
            assertThat(((GroupSpec) read.spec()).start())
                    .as(start)
                    .isEqualTo(new StartPosition.AtTime(1_769_817_600_000L));
        }
        assertThat(((GroupSpec) only(group.formatted("1769817600")).spec()).start())
                .isEqualTo(new StartPosition.AtOffset(1_769_817_600L));
        assertThat(told(group.formatted("1769817600000")).getFirst())
                .contains(
                        "is too large for an offset; if you mean a time, write 2026-01-31T00:00:00Z");
    }
}
