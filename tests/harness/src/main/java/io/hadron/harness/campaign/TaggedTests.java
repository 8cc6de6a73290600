package io.hadron.harness.campaign;

import io.hadron.harness.scenario.Result.Verdict;
import io.hadron.launch.Jvm;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/**
 * The tests of one class that have the tag {@code campaign}. They run in JUnit's console launcher,
 * because a pass of Maven over the modules takes longer than most of these classes. The Maven
 * profile {@code queue} writes the files that the launcher needs.
 *
 * @param module the directory of the module
 * @param type the qualified name of the class
 */
record TaggedTests(Path module, String type) implements Campaign {
    private static final Pattern MODULE = Pattern.compile("<module>([^<]+)</module>");
    private static final Pattern TAG = Pattern.compile("@Tag\\(\"campaign\"\\)");
    private static final Pattern PARENT = Pattern.compile("class \\w+\\s+extends (\\w+)");

    /** Finds the classes in the sources, so that a new tag needs no entry in a list. */
    static List<Campaign> all(Path root) throws IOException {
        List<Campaign> all = new ArrayList<>();
        Matcher modules = MODULE.matcher(Files.readString(root.resolve("pom.xml")));
        while (modules.find()) {
            Path module = root.resolve(modules.group(1));
            Path tests = module.resolve("src/test/java");
            List<Path> sources = sources(tests);
            for (Path source : sources) {
                String path = tests.relativize(source).toString();
                if (path.endsWith("Test.java") && isTagged(source, sources)) {
                    all.add(
                            new TaggedTests(
                                    module,
                                    path.replace(".java", "").replace(File.separatorChar, '.')));
                }
            }
        }
        return all;
    }

    private static List<Path> sources(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(folder)) {
            return files.sorted().toList();
        }
    }

    private static boolean isTagged(Path source, List<Path> sources) throws IOException {
        String text = Files.readString(source);
        Matcher parent = PARENT.matcher(text);
        if (parent.find()) {
            for (Path other : sources) {
                if (other.endsWith(parent.group(1) + ".java")
                        && !other.equals(source)
                        && isTagged(other, sources)) {
                    return true;
                }
            }
        }
        return TAG.matcher(text).find();
    }

    @Override
    public String name() {
        return type.substring(type.lastIndexOf('.') + 1);
    }

    @Override
    public Group group() {
        return module.endsWith("kafka-clients") ? Group.KAFKA : Group.TESTS;
    }

    @Override
    public ProcessBuilder process(Setup setup) throws IOException {
        Path command = module.resolve("target/queue");
        String classPath =
                String.join(
                        File.pathSeparator,
                        Files.readString(command.resolve("class-path")),
                        setup.root()
                                .resolve("target/junit-platform-console-standalone.jar")
                                .toString());
        List<String> flags = new ArrayList<>();
        flags.add("@" + command.resolve("jvm.args"));
        Path archive = command.resolve("archive.args");
        if (Files.exists(archive)) {
            flags.add("@" + archive);
        }
        if (setup.brief()) {
            flags.add("-Dhadron.harness.rounds=1");
            flags.add("-Dhadron.kill.rounds=1");
        }
        return new ProcessBuilder(
                        Jvm.command(
                                flags,
                                Jvm.classes(classPath),
                                "org.junit.platform.console.ConsoleLauncher",
                                "execute",
                                "--disable-banner",
                                "--disable-ansi-colors",
                                "--fail-if-no-tests",
                                "--include-engine=junit-jupiter",
                                "--include-tag=campaign",
                                "--select-class=" + type,
                                "--reports-dir=" + setup.folder()))
                .directory(module.toFile());
    }

    @Override
    public Judgement judge(Setup setup, int exitCode) throws IOException {
        Path file = setup.folder().resolve("TEST-junit-jupiter.xml");
        if (!Files.exists(file)) {
            return Judgement.unexplained(exitCode);
        }
        Document report;
        try {
            report = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(file.toFile());
        } catch (ParserConfigurationException | SAXException e) {
            return Judgement.unexplained(exitCode);
        }
        int tests = report.getElementsByTagName("testcase").getLength();
        List<String> failed = causes(report, "failure", "error");
        if (!failed.isEmpty()) {
            return new Judgement(Verdict.BAD, "", tests, "-", failed);
        }
        if (exitCode != 0) {
            return Judgement.unexplained(exitCode);
        }
        List<String> skipped = causes(report, "skipped");
        return new Judgement(
                skipped.isEmpty() ? Verdict.GOOD : Verdict.SKIPPED, "", tests, "-", skipped);
    }

    private static List<String> causes(Document report, String... elements) {
        List<String> causes = new ArrayList<>();
        for (String element : elements) {
            NodeList found = report.getElementsByTagName(element);
            for (int i = 0; i < found.getLength(); i++) {
                Element test = (Element) found.item(i).getParentNode();
                causes.add(
                        test.getAttribute("name") + ": " + message(found.item(i).getTextContent()));
            }
        }
        return causes;
    }

    /** Puts the text before the stack on one line, because AssertJ begins with a line break. */
    private static String message(String trace) {
        return trace.lines()
                .takeWhile(line -> !line.startsWith("\tat "))
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .collect(Collectors.joining(" "));
    }
}
