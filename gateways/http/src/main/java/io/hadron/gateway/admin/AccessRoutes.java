package io.hadron.gateway.admin;

import com.fasterxml.jackson.databind.JsonNode;
import io.hadron.client.HadronException;
import io.hadron.gateway.route.ApiFailure;
import io.hadron.gateway.route.HttpAnswer;
import io.hadron.gateway.route.Param;
import io.hadron.gateway.route.Request;
import io.hadron.gateway.route.Route;
import io.hadron.operations.Call;
import io.hadron.operations.Json;
import io.hadron.operations.OperationFailure;
import io.hadron.operations.Report;
import io.hadron.operations.access.AccessOperations;
import io.hadron.operations.access.CreatedToken;
import io.hadron.operations.access.RevocationResult;
import io.hadron.operations.access.TokenRow;
import io.hadron.operations.access.UserRow;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The routes of {@code hadron token} and {@code hadron user}. Passwords travel in bodies, since
 * proxies log addresses.
 */
final class AccessRoutes {
    private static final int MAX_BODY_BYTES = 32 << 10;
    private static final String PASSWORD = "password";
    private static final String OLD_PASSWORD = "oldPassword";

    private static final Param<String> ROLE =
            Param.text("role", "admin, operator, viewer, or the name of a Role.")
                    .required()
                    .repeated();
    private static final Param<Duration> EXPIRES =
            Param.duration("expires", "Lifetime, such as 90d. Default: unlimited.");

    private AccessRoutes() {}

    static List<Route> routes() {
        return List.of(
                Route.get("/tokens", "List the tokens.")
                        .command("token list")
                        .listing()
                        .answersList(
                                TokenRow.class,
                                request -> HttpAnswer.json(AccessOperations.tokens(request))),
                Route.post("/tokens/{name}", "Create a token. Only this answer has its secret.")
                        .command("token create")
                        .params(ROLE, EXPIRES)
                        .answers(CreatedToken.class, AccessRoutes::createToken),
                Route.delete("/tokens/{name}", "Revoke a token.")
                        .command("token revoke")
                        .answers(RevocationResult.class, ofName(AccessOperations::revokeToken)),
                Route.get("/users", "List the users.")
                        .command("user list")
                        .listing()
                        .answersList(
                                UserRow.class,
                                request -> HttpAnswer.json(AccessOperations.users(request))),
                Route.post("/users/{name}", "Create a user.")
                        .command("user create")
                        .params(ROLE)
                        .body(NewUser.class, "An object with the field password.")
                        .maxBody(MAX_BODY_BYTES)
                        .answers(UserRow.class, AccessRoutes::createUser),
                Route.put(
                                "/users/{name}/password",
                                "Change a password, and end the user's sessions.")
                        .command("user passwd")
                        .body(
                                PasswordChange.class,
                                "An object with password; for your own, also oldPassword.")
                        .maxBody(MAX_BODY_BYTES)
                        .answers(RevocationResult.class, AccessRoutes::setPassword),
                Route.delete("/users/{name}", "Delete a user, and end the user's sessions.")
                        .command("user delete")
                        .answers(RevocationResult.class, ofName(AccessOperations::deleteUser)));
    }

    private static Route.Answering<RevocationResult> ofName(
            BiFunction<Call, String, Report<RevocationResult>> operation) {
        return request -> HttpAnswer.report(operation.apply(request, request.path("name")));
    }

    private static HttpAnswer<CreatedToken> createToken(Request request) {
        return HttpAnswer.json(
                AccessOperations.createToken(
                        request, request.path("name"), roles(request), request.find(EXPIRES)));
    }

    private static HttpAnswer<UserRow> createUser(Request request) {
        String password = fields(request, PASSWORD).getFirst();
        return HttpAnswer.json(
                AccessOperations.createUser(
                        request, request.path("name"), password, roles(request)));
    }

    private static HttpAnswer<RevocationResult> setPassword(Request request) {
        String name = request.path("name");
        if (!request.caller().id().equals("user:" + name)) {
            return HttpAnswer.report(
                    AccessOperations.setPassword(
                            request, name, fields(request, PASSWORD).getFirst()));
        }
        List<String> both = fields(request, OLD_PASSWORD, PASSWORD);
        try {
            return HttpAnswer.report(
                    AccessOperations.changePassword(request, both.getFirst(), both.getLast()));
        } catch (HadronException.Unauthorized wrong) {
            // After a 401, a client would drop its valid session.
            request.caller().check();
            throw ApiFailure.forbidden(wrong.fault().message(), wrong.advice());
        }
    }

    private static List<String> roles(Request request) {
        return request.all(ROLE).stream()
                .flatMap(roles -> Stream.of(roles.split(",", -1)))
                .toList();
    }

    private static List<String> fields(Request request, String... names) {
        JsonNode body = request.json();
        List<JsonNode> values = Stream.of(names).map(body::path).toList();
        if (body.size() != names.length || !values.stream().allMatch(JsonNode::isTextual)) {
            throw OperationFailure.usage(
                    "the body must have "
                            + String.join(" and ", names)
                            + " as text, and no other field",
                    Stream.of(names)
                            .map(name -> Json.quoted(name) + ":\"...\"")
                            .collect(Collectors.joining(",", "Send {", "}")));
        }
        return values.stream().map(JsonNode::asText).toList();
    }
}
