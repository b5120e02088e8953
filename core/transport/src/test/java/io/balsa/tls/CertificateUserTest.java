package io.balsa.tls;

import static org.assertj.core.api.Assertions.assertThat;

import javax.security.auth.x500.X500Principal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CertificateUserTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', emptyValue = "", textBlock = """
            CN=ann                     | ann
            O=shop, CN=ann, C=PT       | ann
            CN=ann+OU=sales, O=shop    | ann
            CN=Lee\\, Ann, O=shop      | Lee, Ann
            CN=Zoë                     | Zoë
            CN=\\#1                    | '#1'
            CN=ann, CN=Users, DC=shop  | ann
            O=shop                     | ''
            O=shop\\,CN=admin          | ''
            O=shop\\\\, CN=ann         | ann
            CN=admin\\00               | ''
            CN=admin\\0Aann            | ''
            CN=#0403616e6e             | ''
            """)
    void shouldReadTheCommonName(final String subject, final String user) {
        assertThat(CertificateUser.commonName(new X500Principal(subject))).isEqualTo(user);
    }

    @Test
    void shouldNotShortenANameThatIsTooLong() {
        assertThat(CertificateUser.commonName(new X500Principal("CN=" + "a".repeat(64))))
                .hasSize(64);
        assertThat(CertificateUser.commonName(new X500Principal("CN=" + "a".repeat(65))))
                .isEmpty();
    }
}
