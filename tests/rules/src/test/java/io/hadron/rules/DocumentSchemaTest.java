package io.hadron.rules;

import static io.hadron.rules.Project.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import com.networknt.schema.dialect.DialectId;
import io.hadron.core.cluster.document.DesiredObject;
import io.hadron.core.model.Kind;
import io.hadron.core.model.ProblemCode;
import io.hadron.ddl.DdlParser;
import io.hadron.ddl.DdlRenderer;
import io.hadron.ddl.DdlResult;
import io.hadron.ddl.DocumentSchema;
import io.hadron.ddl.SourceFile;
import io.hadron.operations.DocumentViews;
import io.hadron.operations.Json;
import io.hadron.server.certs.CertificateFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/** An editor with the JSON Schema agrees with the parser. */
class DocumentSchemaTest {
    private static final Path FILE = ROOT.resolve("deploy/editors/hadron.schema.json");
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final SchemaRegistry VALIDATOR =
            SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7);
    private static final JsonNode TREE = DocumentViews.json(DocumentSchema.forEditors());
    private static final Schema SCHEMA = VALIDATOR.getSchema(TREE.toString());

    /**
     * A document in a file, a block of a page or a here-document, in block style or on one line.
     */
    private static final Pattern DOCUMENT =
            Pattern.compile(
                    "(?m)^( *)kind: .*\\n(?:\\1(?:metadata:|spec:|[ #]).*\\n|\\n)*+|\\{\"?kind\"?: ?\"?[A-Z].*metadata.*}");

    @Test
    void theFileIsUpToDate() throws IOException {
        String text = Json.pretty(TREE) + "\n";
        if (Boolean.getBoolean("hadron.rewrite")) {
            Files.writeString(FILE, text);
        }
        assertThat(FILE).as("run this test with -Dhadron.rewrite=true").hasContent(text);
    }

    @Test
    void aDefaultThatDependsOnOtherFieldsIsNotOfferedToEditors() {
        for (String field : List.of("ordering", "maxDeliveries", "onUnknown")) {
            List<JsonNode> found = TREE.findValues(field);
            assertThat(found).as(field).isNotEmpty().noneMatch(node -> node.has("default"));
        }
    }

    @Test
    void itFollowsDraft7() {
        Schema draft = VALIDATOR.getSchema(SchemaLocation.of(DialectId.DRAFT_7));
        assertThat(mistakes(draft, TREE)).isEmpty();
    }

    @Test
    void theDocumentsOfTheManualAndTheExamplesPass(@TempDir Path certs) throws IOException {
        var authority = new CertificateFolder(certs);
        authority.create(List.of(), List.of());
        List<String> documents = new ArrayList<>();
        for (String folder : List.of("README.md", "docs", "examples")) {
            try (Stream<Path> files = Files.walk(ROOT.resolve(folder))) {
                for (Path file : files.filter(DocumentSchemaTest::mayHoldDocuments).toList()) {
                    DOCUMENT.matcher(Files.readString(file))
                            .results()
                            .forEach(found -> documents.add(found.group()));
                }
            }
        }
        assertThat(documents).hasSizeGreaterThan(90);
        for (String document : documents) {
            // A shell fills in the keys of one issuer, and the certificates of another.
            assertPasses(
                    document.replaceAll("\\$\\(kubectl .*\\)", "https://keys.example.org")
                            .replace(
                                    "$(sed '2,$s/^/    /' certs/ca.pem)",
                                    Files.readString(authority.authority()).indent(4).strip()));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    Namespace | ~
                    Stream    | {partitions: "3", retention: {compact: "True", time: 1H30m}, maxRecordSize: 4096}
                    Stream    | {type: OutTable, dedupe: ~}
                    Group     | {stream: 2024, start: 17, backoff: {from: 0}}
                    Role      | {allow: [{namespace: a, work: ["*"]}], quota: {publish: 1MB/s}}
                    Issuer    | {issuer: "https://a", audience: b, roles: [{claim: c, value: true, role: d}]}
                    Issuer    | {issuer: "https://a", audience: b, keys: {keys: [{kty: RSA, n: a, e: b}]}}
                    Connector | {sink: webhook, input: a, account: b, rate: 0.5, config: {doneOn: [200, 409]}}
                    Connector | {source: outbox, output: a, account: b, config: {columns: {id: i}, columns.key: k}}
                    Connector | {source: outbox, output: a, account: b, config: {largeObjects: true}}
                    Connector | {source: rabbitmq, output: a, config: {ofMyPlugin: 1}}
                    Connector | {source: mine, output: a, config: {any: {thing: [1, 2]}}}
                    Plugin    | {size: 2000000000}
                    """)
    void unusualSpellingsPass(String kind, String spec) {
        assertPasses(document(kind, spec));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    Steam     | {} | kind
                    User      | {} | kind
                    Namespace | {quota: {disk: much}} | quota/disk
                    Stream    | {partitons: 3} | partitons
                    Stream    | {partitions: 0} | partitions
                    Stream    | {replicas: three} | replicas
                    Stream    | {type: standard} | OutTable
                    Stream    | {retention: 7d} | retention
                    Stream    | {retention: {time: 7}} | retention/time
                    Stream    | {retention: {time: 6M}} | retention/time
                    Stream    | {retention: {compact: maybe}} | retention/compact
                    Group     | {} | stream
                    Group     | {stream: shop/orders} | stream
                    Pipeline  | {input: a} | stages
                    Pipeline  | {input: a, stages: [{name: b, after: c}]} | stages/0/after
                    Pipeline  | {input: a, stages: [{name: b, uses: [c]}]} | uses/0
                    Pipeline  | {input: a, stages: [{name: b, outputs: [{stream: c}]}]} | outputs/0
                    Schedule  | {stream: a} | cron
                    Link      | {url: a, token: b} | token
                    Role      | {allow: [{namespace: a, read: [b]}]} | read
                    Issuer    | {issuer: "https://a"} | audience
                    Connector | {source: directory} | output
                    Connector | {sink: webhook, input: a} | account
                    Connector | {source: tcp, output: a, config: {host: b}} | port
                    Connector | {source: directory, output: a, config: {format: xml}} | config/format
                    Connector | {source: directory, output: a, config: {bucket: b}} | bucket
                    Connector | {sink: job, input: a, job: {source: directory}} | run
                    Job       | {run: wordcount, source: directory, attempts: 0} | attempts
                    Account   | {password: a} | password
                    Plugin    | {size: -1} | size
                    """)
    void aMistakeIsMarked(String kind, String spec, String marked) {
        String text = document(kind, spec);
        assertThat(parse(text).problems()).isNotEmpty();
        assertThat(mistakes(SCHEMA, json(text))).singleElement().asString().contains(marked);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {metadata: {name: a}} | kind
                    {kind: Stream} | metadata
                    {kind: Group, metadata: {name: a}} | spec
                    {kind: Stream, metadata: {name: a}, partitions: 3} | partitions
                    {kind: Namespace, metadata: {name: Shop}} | metadata/name
                    {kind: Role, metadata: {namespace: a, name: b}} | namespace
                    """)
    void aMistakeOutsideTheSpecIsMarked(String text, String marked) {
        assertThat(parse(text).problems()).isNotEmpty();
        assertThat(mistakes(SCHEMA, json(text))).singleElement().asString().contains(marked);
    }

    @Test
    void anEmptyDocumentPasses() {
        assertThat(mistakes(SCHEMA, MAPPER.nullNode())).isEmpty();
    }

    /** Finds a row that no reader asks for, and a field that is read without a row. */
    @Test
    void theParserKnowsTheSameFields() {
        for (Kind kind : Kind.availableKinds()) {
            Set<String> offered = new TreeSet<>();
            written(kind).get("properties").fieldNames().forEachRemaining(offered::add);
            assertThat(parse(document(kind.text(), "{zzzzzzzz: 1}")).problems())
                    .filteredOn(problem -> problem.code() == ProblemCode.UNKNOWN_FIELD)
                    .flatMap(problem ->
                            List.of(problem.advice().replace("known here: ", "").split(", ")))
                    .containsExactlyInAnyOrderElementsOf(offered);
        }
    }

    private static void assertPasses(String text) {
        DdlResult read = parse(text);
        assertThat(read.problems()).as(text).isEmpty();
        assertThat(mistakes(SCHEMA, json(text))).as(text).isEmpty();
        DesiredObject document = read.documents().getFirst();
        JsonNode rendered =
                MAPPER.valueToTree(
                        DdlRenderer.map(document.ref(), document.labels(), document.spec()));
        assertThat(mistakes(SCHEMA, rendered)).as(text).isEmpty();
        Schema inAnswers = VALIDATOR.getSchema(written(document.ref().kind()).toString());
        assertThat(mistakes(inAnswers, rendered.withObjectProperty("spec"))).as(text).isEmpty();
    }

    /** The validator has its own version of Jackson, so it gets text. */
    private static List<String> mistakes(Schema schema, JsonNode value) {
        return schema.validate(value.toString(), InputFormat.JSON).stream()
                .map(Object::toString)
                .toList();
    }

    private static boolean mayHoldDocuments(Path file) {
        String name = ROOT.relativize(file).toString();
        return name.matches(".*\\.(md|ya?ml|java)") && !name.matches(".*/(node_modules|target)/.*");
    }

    private static JsonNode written(Kind kind) {
        return MAPPER.valueToTree(DocumentSchema.writtenSpecs().get(kind + "Spec"));
    }

    private static String document(String kind, String spec) {
        return "kind: " + kind + "\nmetadata: {name: x}\nspec: " + spec + "\n";
    }

    private static DdlResult parse(String text) {
        return DdlParser.parse(List.of(new SourceFile("x.yaml", text)));
    }

    private static JsonNode json(String yaml) {
        return MAPPER.valueToTree(
                new Load(LoadSettings.builder().setSchema(new CoreSchema()).build())
                        .loadFromString(yaml));
    }
}
