package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LibraryTest {
    private final Library library = new Library("a gateway", "io.netty:netty-common", "4.1.121");

    @ParameterizedTest
    @ValueSource(strings = {"4.1.121.Final", "4.1.121.Final-vendor-00001", "4.2.0.RC1", "10.0"})
    void shouldAcceptTheOldestVersionAndLaterOnes(final String version) {
        assertThatCode(() -> library.check(version)).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(strings = {"4.1.120.Final", "4.1.99.Final", "3.10.200"})
    void shouldNameBothVersionsWhenTheLibraryIsOlder(final String version) {
        assertThatThrownBy(() -> library.check(version))
                .hasMessageStartingWith("a gateway needs io.netty:netty-common 4.1.121 or later: found=" + version);
    }
}
