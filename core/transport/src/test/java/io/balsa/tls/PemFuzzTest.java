package io.balsa.tls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.fuzz.Fuzz;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;

final class PemFuzzTest {
    private static final String[] WORDS = {
        "-----BEGIN CERTIFICATE-----", "-----END CERTIFICATE-----", "-", "=", "\n", "\0"
    };
    /** In BER: a sequence of indefinite length, and a sequence of 2 GiB. */
    private static final String[] DER_WORDS = {"0\200", "0\204\177\377\377\360"};
    /** The key of {@link #CERTIFICATE}. It protects nothing, and is fixed so that a seed always gives the same case. */
    private static final String KEY = """
            MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQggmt2Js2Tl5PtSYoT
            cLlGa5XE+Un2bCvqgj53pcfKxEmhRANCAATzjHwXhfbmkyWv/bDtYU5Qsah3k/DF
            fzOEZl3Ci4sb3U4WD4HdCgA/hxwyEcCDX/a5lCSe1bcTXAUcmndTNBGZ""";

    private static final String CERTIFICATE = """
            MIIBdTCCARugAwIBAgIUPpcbiDf9/VzGGf5fuc7AuYkhvZQwCgYIKoZIzj0EAwIw
            DzENMAsGA1UEAwwEZnV6ejAgFw0yNjEyMjcwNjE2MTJaGA8yMTI2MTIwMzA2MTYx
            MlowDzENMAsGA1UEAwwEZnV6ejBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABPOM
            fBeF9uaTJa/9sO1hTlCxqHeT8MV/M4RmXcKLixvdThYPgd0KAD+HHDIRwINf9rmU
            JJ7VtxNcBRyad1M0EZmjUzBRMB0GA1UdDgQWBBQ+Tn9DNRXTC/SFomiWpaGasRYs
            4zAfBgNVHSMEGDAWgBQ+Tn9DNRXTC/SFomiWpaGasRYs4zAPBgNVHRMBAf8EBTAD
            AQH/MAoGCCqGSM49BAMCA0gAMEUCIB9SzGvZVAqI0zXA71UBuywfne8vmUoigXPD
            JU1sI7S2AiEAhA+SRVqIWpZK2fXhHRbd4QIrncDgHvtxL8byz6dExHA=""";

    private final PemFiles files = new PemFiles(Path.of("own.pem"), Path.of("own.key"), Path.of("all.pem"));

    @Test
    void shouldFindAllPartsBetweenOtherText() {
        Fuzz.run(getClass(), 300, fuzz -> {
            final List<byte[]> parts = new ArrayList<>();
            final StringBuilder text = new StringBuilder();
            for (int i = fuzz.below(4); i > 0; i--) {
                final byte[] part = fuzz.bytes(200);
                parts.add(part);
                text.append(new String(fuzz.mutateOneIn(2, pem("OTHER", fuzz.bytes(20)), WORDS[0]), ISO_8859_1))
                        .append(new String(pem("CERTIFICATE", part), ISO_8859_1)
                                .replace("\r\n", fuzz.pick(List.of("\n", "\r", "\n\t ", ""))));
            }
            final byte[] file = text.toString().getBytes(UTF_8);

            assertThat(PemText.parts(file, "CERTIFICATE").toArray()).isEqualTo(parts.toArray());
        });
    }

    @Test
    void shouldAcceptADamagedFileOrNameIt() {
        Fuzz.run(getClass(), 24, fuzz -> {
            final byte[][] content = {
                pem("CERTIFICATE", der(CERTIFICATE)), pem("PRIVATE KEY", der(KEY)), pem("CERTIFICATE", der(CERTIFICATE))
            };
            final int damaged = fuzz.below(content.length);
            final byte[] der = fuzz.mutateOneIn(1, der(damaged == 1 ? KEY : CERTIFICATE), DER_WORDS);
            final byte[] nested = DER_WORDS[0].repeat(1 << fuzz.below(16)).getBytes(ISO_8859_1);
            final String label = damaged == 1 ? "PRIVATE KEY" : "CERTIFICATE";
            content[damaged] = fuzz.pick(List.of(
                    fuzz.mutateOneIn(1, content[damaged], WORDS), pem(label, der), der, pem(label, nested), nested));

            try {
                final PemFiles.Content read = new PemFiles.Content(content[0], content[1], content[2]);
                assertThat(fuzz.within(64 << 20, () -> files.context(read, Instant.now()))
                                .getProtocol())
                        .isEqualTo("TLSv1.3");
            } catch (final IllegalArgumentException e) {
                assertThat(e)
                        .hasMessageContaining(
                                List.of("own.pem", "own.key", "all.pem").get(damaged));
            }
        });
    }

    private static byte[] der(final String base64) {
        return Base64.getMimeDecoder().decode(base64);
    }

    private static byte[] pem(final String label, final byte[] der) {
        return ("-----BEGIN " + label + "-----\r\n" + Base64.getMimeEncoder().encodeToString(der) + "\r\n-----END "
                        + label + "-----\r\n")
                .getBytes(ISO_8859_1);
    }
}
