package io.hadron.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.hadron.client.admin.AccessToken;
import io.hadron.client.admin.UserAccount;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Lists of several pages. With the longest roles, twenty entries fill a page of 64 KiB. */
@Tag("slow")
class LongListsTest extends SecuredFixture {
    private final List<String> roles = names("r".repeat(98), 32);

    LongListsTest() {
        NODE.applyYaml(
                roles.stream()
                        .map(role ->
                                "{kind: Role, metadata: {name: "
                                        + role
                                        + "}, spec: {cluster: view}}")
                        .collect(Collectors.joining("\n---\n")));
    }

    private static List<String> names(String stem, int count) {
        return IntStream.range(0, count).mapToObj(i -> stem + i).toList();
    }

    @Test
    void eachTokenIsListedOnce() {
        List<String> names = names("paged", 70);
        names.forEach(each -> ACCESS.createToken(each, roles));

        assertThat(ACCESS.tokens())
                .extracting(AccessToken::name)
                .containsAll(names)
                .doesNotHaveDuplicates()
                .isSorted();
    }

    @Test
    void eachUserIsListedOnce() {
        List<String> names = names("paged", 22);
        names.forEach(each -> ACCESS.createUser(each, "correct horse battery", roles));

        assertThat(ACCESS.users())
                .extracting(UserAccount::name)
                .containsAll(names)
                .doesNotHaveDuplicates()
                .isSorted();
    }
}
