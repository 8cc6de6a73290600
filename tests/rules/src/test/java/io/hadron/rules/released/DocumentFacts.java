package io.hadron.rules.released;

import io.hadron.core.model.Kind;
import io.hadron.core.model.Problem;
import io.hadron.core.model.ProblemCode;
import io.hadron.ddl.DdlParser;
import io.hadron.ddl.SourceFile;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Kinds, fields and words of documents. The parser itself is asked: it names the fields and words
 * that it knows when it meets another one.
 */
final class DocumentFacts {
    private static final String UNKNOWN = "zzzzzzzzzzzzzzzzzz";
    private static final String FIELDS = "known here: ";
    private static final String WORDS = " is not one of ";

    private final Facts facts = new Facts();

    private DocumentFacts() {}

    static Facts all() {
        DocumentFacts documents = new DocumentFacts();
        for (Kind kind : Kind.values()) {
            if (kind.available()) {
                documents.facts.add("document/" + kind.text());
                documents.addBelow(kind, List.of());
            }
        }
        return documents.facts;
    }

    /** Adds the fields of a mapping. Returns whether the field is one. */
    private boolean addBelow(Kind kind, List<String> path) {
        String known = answer(kind, path, UNKNOWN + ": x", ProblemCode.UNKNOWN_FIELD);
        int names = known.indexOf(FIELDS);
        if (names < 0) {
            return false;
        }
        for (String field : known.substring(names + FIELDS.length()).split(", ")) {
            List<String> below = new ArrayList<>(path);
            below.add(field);
            String name = "document/" + kind.text() + "/" + String.join(".", below);
            facts.add(name);
            if (!addBelow(kind, below)) {
                addWords(kind, path, field, name);
            }
        }
        return true;
    }

    private void addWords(Kind kind, List<String> path, String field, String name) {
        if (field.equals("kind")) {
            return;
        }
        String known = answer(kind, path, field + ": " + UNKNOWN, ProblemCode.INVALID_VALUE);
        int words = known.indexOf(WORDS);
        if (words >= 0) {
            String list = known.substring(words + WORDS.length(), known.indexOf('|', words));
            Arrays.stream(list.split(", ")).forEach(word -> facts.add(name + "=" + word));
        }
    }

    /** What the parser says of one line in a mapping of a document, as message|advice. */
    private static String answer(Kind kind, List<String> path, String line, ProblemCode code) {
        StringBuilder text = new StringBuilder();
        if (!path.isEmpty() && path.getFirst().equals("metadata")) {
            text.append("kind: ").append(kind.text()).append('\n');
        } else {
            text.append("kind: ").append(kind.text()).append("\nmetadata: {name: x}\n");
        }
        for (int depth = 0; depth < path.size(); depth++) {
            text.append("  ".repeat(depth)).append(path.get(depth)).append(":\n");
        }
        text.append("  ".repeat(path.size())).append(line).append('\n');
        return DdlParser.parse(List.of(new SourceFile("asked.yaml", text.toString())))
                .problems()
                .stream()
                .filter(problem -> problem.code() == code)
                .filter(problem -> problem.message().contains(UNKNOWN))
                .findFirst()
                .map(DocumentFacts::said)
                .orElse("");
    }

    private static String said(Problem problem) {
        return problem.message() + "|" + problem.advice();
    }
}
