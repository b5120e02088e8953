package io.balsa.kv.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.KvCompare;
import io.balsa.kv.KvDelete;
import io.balsa.kv.KvOperation;
import io.balsa.kv.KvPut;
import io.balsa.kv.KvRange;
import io.balsa.kv.KvRead;
import io.balsa.kv.KvTxn;
import java.util.Collections;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class KvTextTest {
    private static final byte[] CITY = "city".getBytes(UTF_8);
    private static final byte[] FARO = "Faro".getBytes(UTF_8);

    @Test
    void shouldShowTheConditionsAndOperationsOfATransaction() {
        final KvTxn transaction = KvTxn.create()
                .when(KvCompare.value(KvRange.key(CITY), KvCompare.Relation.LESS, FARO), KvCompare.unchanged(FARO, 7))
                .then(
                        KvPut.of(CITY, FARO).lease(5),
                        KvTxn.create().then(KvPut.keepingValue(FARO), KvDelete.of(KvRange.from(CITY))))
                .orElse(KvRead.of(KvRange.prefix(CITY)));

        assertThat(text(transaction.toCommand()))
                .isEqualTo("TRANSACTION if \"city\" value less \"Faro\", \"Faro\" mod_revision equal 7"
                        + " then PUT \"city\" \"Faro\" lease=5, (PUT \"Faro\" same value, DELETE \"city\"..)"
                        + " else GET \"city\"..\"citz\"");
    }

    @Test
    void shouldShowOnlyTheFirstOperationsWhenThereAreMany() {
        final KvOperation[] deletes =
                Collections.nCopies(20, KvDelete.of(KvRange.key(CITY))).toArray(KvOperation[]::new);

        assertThat(text(KvTxn.create().then(deletes).toCommand()))
                .isEqualTo("TRANSACTION " + "DELETE \"city\", ".repeat(8) + "12 more");
    }

    @Test
    void shouldShowBytesWhenATransactionIsMalformed() {
        final byte[] command = KvTxn.create().then(KvPut.of(CITY, FARO)).toCommand();
        command[KvRequestLayout.HEADER_LENGTH] = 9;

        assertThat(text(command)).contains("0x");
    }

    private static String text(final byte[] command) {
        return KvText.request(new UnsafeBuffer(command), 0, command.length);
    }
}
