package io.hadron.operations;

import com.fasterxml.jackson.databind.node.ArrayNode;
import io.hadron.client.Problem;
import java.util.List;

/** Problems of documents, as JSON and as lines. */
public final class Problems {

    private Problems() {}

    public static ArrayNode json(List<Problem> problems) {
        ArrayNode nodes = Json.array();
        for (Problem problem : problems) {
            nodes.addObject()
                    .put("file", problem.file())
                    .put("line", problem.line())
                    .put("code", problem.code())
                    .put("message", problem.message())
                    .put("advice", problem.advice());
        }
        return nodes;
    }

    /** Formats a problem as {@code file:line: message [CODE]; advice}. */
    public static String line(Problem problem) {
        String place =
                problem.file().isEmpty()
                        ? ""
                        : problem.file() + (problem.line() > 0 ? ":" + problem.line() : "") + ": ";
        String advice = problem.advice().isEmpty() ? "" : "; " + problem.advice();
        return place + problem.message() + " [" + problem.code() + "]" + advice;
    }

    public static String count(List<Problem> problems) {
        return problems.size() == 1 ? "1 problem" : problems.size() + " problems";
    }
}
