package io.balsa.tools;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Tests non-ASCII arguments, which some locales cannot decode. */
class TypedArgumentsTest {
    private static final byte[] TYPED = "java\0-cp\0balsa.jar\0Main\0put\0é\0日本?\0".getBytes(UTF_8);

    @Test
    void shouldReturnTheTypedTextWhenTheLocaleCannotDecodeIt() {
        assertThat(TypedArguments.of(new String[] {"put", "??", "???????"}, TYPED))
                .containsExactly("put", "é", "日本?");
        assertThat(TypedArguments.of(new String[] {"put", "\uFFFD\uFFFD", "\uFFFD\uFFFD?"}, TYPED))
                .containsExactly("put", "é", "日本?");
    }

    @Test
    void shouldReturnTheGivenArgumentsWhenAProgramCallsTheMainMethod() {
        assertThat(TypedArguments.of(new String[] {"scan"}, TYPED)).containsExactly("scan");
        assertThat(TypedArguments.of(new String[] {"get", "é"}, new byte[0])).containsExactly("get", "é");
    }

    @Test
    void shouldFailWhenAnArgumentIsNotText() {
        final byte[] latin = "java\0Main\0get\0é\0".getBytes(ISO_8859_1);

        assertThatThrownBy(() -> TypedArguments.of(new String[] {"get", "\uFFFD"}, latin))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("not valid UTF-8");
        assertThatThrownBy(() -> TypedArguments.of(new String[] {"get", "\uFFFD"}, new byte[0]))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("not valid UTF-8: number=2");
    }

    @Test
    void shouldFindNoOtherArgumentsWhenThisProcessIsRead() throws IOException {
        assertThat(TypedArguments.of("no argument of this process")).containsExactly("no argument of this process");
    }
}
