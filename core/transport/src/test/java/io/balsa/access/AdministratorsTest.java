package io.balsa.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.access.Administrators.Scope;
import io.balsa.tls.TlsMode;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdministratorsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # tls    | admin.users | caller    | login    | allowed
            OFF      |             | anonymous | NO_USERS | STORE GROUP
            OFF      |             | process   | NO_USERS | STORE GROUP
            OFF      |             | anonymous | OTHER    |
            OFF      |             | process   | OTHER    |
            OFF      |             | anonymous | ROOT     | STORE GROUP HOST
            OFF      | anna        | anonymous | NO_USERS | STORE
            OFF      | anna        | process   | NO_USERS | STORE
            OFF      | anna        | member    | NO_USERS | STORE GROUP HOST
            OFF      | anna        | anonymous | ROOT     | STORE GROUP HOST
            OFF      | *           | anonymous | NO_USERS | STORE GROUP HOST
            OFF      | *           | anonymous | OTHER    |
            OPTIONAL |             | shop      | NO_USERS | STORE GROUP
            OPTIONAL | anna        | shop      | NO_USERS | STORE
            OPTIONAL | anna        | anna      | NO_USERS | STORE GROUP HOST
            OPTIONAL | anna        | process   | NO_USERS | STORE GROUP HOST
            REQUIRED |             | shop      | NO_USERS |
            REQUIRED |             | anonymous | NO_USERS |
            REQUIRED |             | member    | NO_USERS | STORE GROUP HOST
            REQUIRED |             | member    | OTHER    | STORE GROUP HOST
            REQUIRED |             | process   | NO_USERS | STORE GROUP HOST
            REQUIRED |             | shop      | OTHER    |
            REQUIRED |             | shop      | ROOT     | STORE GROUP HOST
            REQUIRED | anna bob    | shop      | NO_USERS |
            REQUIRED | anna bob    | Anna      | NO_USERS |
            REQUIRED | anna bob    | *         | NO_USERS |
            REQUIRED | anna bob    | anonymous | NO_USERS |
            REQUIRED | anna bob    | bob       | NO_USERS | STORE GROUP HOST
            REQUIRED | anna bob    | anna      | OTHER    | STORE GROUP HOST
            REQUIRED | anna bob    | shop      | ROOT     | STORE GROUP HOST
            REQUIRED | *           | shop      | NO_USERS | STORE GROUP HOST
            REQUIRED | *           | shop      | OTHER    |
            REQUIRED | *           | *         | OTHER    |
            """)
    void shouldAllow(
            final TlsMode tls,
            final @Nullable String names,
            final String name,
            final Login.Kind login,
            final @Nullable String allowed) {
        final Administrators rule = new Administrators(names == null ? List.of() : List.of(names.split(" ")), tls);
        final Caller caller = switch (name) {
            case "anonymous" -> Caller.ANONYMOUS;
            case "member" -> Caller.MEMBER;
            case "process" -> Caller.OWN_PROCESS;
            default -> Caller.client(name);
        };

        assertThat(Arrays.stream(Scope.values())
                        .filter(scope -> rule.allows(scope, caller, new Login(login, "")))
                        .map(Scope::name)
                        .collect(Collectors.joining(" ")))
                .isEqualTo(allowed == null ? "" : allowed);
    }

    @Test
    void shouldSayHowToNameTheFirstAdministrator() {
        assertThat(new Administrators(List.of(), TlsMode.REQUIRED).refusal(Caller.client("shop"), Login.NO_USERS))
                .contains("user=shop", "add admin.users=NAME on each node");
    }
}
