package io.balsa.kv.tools.keys;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNoException;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TxnWordsTest {
    private static List<String> words(final String text) {
        return List.of(text.split(",", -1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"delete-all,", "delete-range,,z", "exists,a,else,delete-all,", "begin,delete-all,,end"})
    void shouldDeleteFromTheFirstKeyOnlyWhenAllKeysAreMeant(final String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> TxnWords.parse(words(text), false))
                .withMessageContaining("add --all");
        assertThatNoException().isThrownBy(() -> TxnWords.parse(words(text), true));
    }

    @ParameterizedTest
    @ValueSource(strings = {"delete,", "delete-range,a,", "delete-range,,"})
    void shouldNeverTakeAnEmptyKeyOrEndForAllKeys(final String text) {
        assertThatIllegalArgumentException().isThrownBy(() -> TxnWords.parse(words(text), true));
    }

    @ParameterizedTest
    @ValueSource(strings = {"delete-all,a", "delete-range,a,b", "put,a,"})
    void shouldNeedNoFlagWhenTheKeysAreNamed(final String text) {
        assertThatNoException().isThrownBy(() -> TxnWords.parse(words(text), false));
    }
}
