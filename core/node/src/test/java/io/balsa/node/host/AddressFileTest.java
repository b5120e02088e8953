package io.balsa.node.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.codec.StoredRecord;
import io.balsa.disk.FileDisk;
import io.balsa.disk.StorageIdentity;
import io.balsa.network.Announcement;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.testing.CapturedLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

class AddressFileTest {
    private static final Announcement OWN = new Announcement(1, 3, "here:1:2");
    private static final Announcement MOVED = new Announcement(2, 1, "z\u00fcrich:1:2");
    private static final Announcement JOINED =
            new Announcement(3, 1, "h".repeat(Announcement.MAX_ADDRESS_BYTES - 4) + ":1:2");

    @RegisterExtension
    private final CapturedLog log = new CapturedLog("io.balsa.node");

    @TempDir
    private Path directory;

    private String members = "1=one:1:2,2=two:1:2";
    private long incarnation = 5;
    private long nowNs;

    @Test
    void shouldReturnWhatWasWritten() {
        assertThat(open().read()).isEmpty();

        store();

        assertThat(open().read()).containsExactly(OWN, MOVED, JOINED);
    }

    @Test
    void shouldReplaceTheAddressesOfOthersWhenTheirSettingsHaveChanged() {
        store();
        final String before = members;

        members = "1=uno:1:2,2=due:1:2";
        final AddressFile file = open();
        assertThat(file.read()).containsExactly(OWN, new Announcement(2, 2, "due:1:2"), JOINED);
        file.doWork();

        members = before;
        assertThat(open().read()).containsExactly(OWN, new Announcement(2, 3, "two:1:2"), JOINED);
        members = "1=one:1:2,3=three:1:2";
        assertThat(open().read()).containsExactly(OWN, new Announcement(3, 2, "three:1:2"));
    }

    @Test
    void shouldSkipRecordsThatAreDamagedOrCutOrForeign() throws IOException {
        store();
        final Path path = directory.resolve(AddressFile.NAME);
        final byte[] bytes = Files.readAllBytes(path);
        bytes[StoredRecord.LENGTH + 70] ^= 1;
        Files.write(path, Arrays.copyOf(bytes, bytes.length - 1));

        assertThat(open().read()).containsExactly(OWN);
        incarnation++;
        assertThat(open().read()).isEmpty();
    }

    @Test
    void shouldWriteLaterWhenTheDiskFails() throws IOException {
        final Path obstacle = Files.createDirectories(directory.resolve(AddressFile.NAME + ".tmp/in the way"));
        final AddressFile file = open();
        file.write(List.of(OWN));
        for (int attempt = 0; attempt < 3; attempt++) {
            file.doWork();
            nowNs += TimeUnit.SECONDS.toNanos(1);
        }
        assertThat(log.linesWith("cannot store the announced addresses")).hasSize(1);

        Files.delete(obstacle);
        file.doWork();

        assertThat(open().read()).containsExactly(OWN);
    }

    private void store() {
        final AddressFile file = open();
        file.write(List.of(OWN, MOVED, JOINED));
        file.onClose();
    }

    private AddressFile open() {
        final NodeConfig config = NodeConfig.builder()
                .clusterId(7)
                .nodeId(1)
                .members(Stream.of(members.split(",", -1)).map(Member::parse).toArray(Member[]::new))
                .dataDirectory(directory)
                .build();
        return new AddressFile(config, new FileDisk(), () -> nowNs, new StorageIdentity(7, 1, incarnation));
    }
}
