package io.hadron.gateway.route;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hadron.operations.ProblemRow;
import io.hadron.operations.Report;

/** The result of a handler that declares no type. */
public sealed interface Answer permits HttpAnswer {
    static Answer json(Object json) {
        return HttpAnswer.json(json);
    }

    static Answer report(Report<?> report) {
        return HttpAnswer.report(report);
    }

    static Answer bytes(String type, byte[] body) {
        return HttpAnswer.bytes(type, body);
    }

    static Answer redirect(String location) {
        return HttpAnswer.redirect(location);
    }

    static Answer failure(Throwable failure, ObjectNode more) {
        return HttpAnswer.failure(
                failure,
                more.path("result"),
                more.at("/error/problems")
                        .valueStream()
                        .map(one ->
                                new ProblemRow(
                                        one.path("file").asText(),
                                        one.path("line").asInt(),
                                        one.path("code").asText(),
                                        one.path("message").asText(),
                                        one.path("advice").asText()))
                        .toList());
    }

    Answer header(String name, String value);

    Answer status(int code);

    Answer unbuffered();
}
