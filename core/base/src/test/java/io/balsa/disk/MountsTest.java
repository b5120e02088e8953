package io.balsa.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.OnlyOnLinux;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MountsTest {
    private static final List<String> MOUNTS = List.of(
            "30 1 259:2 / / rw,relatime shared:1 master:2 - xfs /dev/nvme0n1p2 rw",
            "41 30 0:35 / /my\\040data rw - autofs systemd-1 rw",
            "42 41 7:0 / /my\\040data rw shared:9 - ext4 /dev/loop0 rw",
            "43 42 0:300 / /my\\040data rw - nfs4 server:/data rw");

    @ParameterizedTest
    @CsvSource({"0x10302, xfs", "0x700, ext4", "0x10002C, nfs4", "0x701, ''"})
    void shouldTellFileSystemsAtOneMountPointApart(final long device, final String type) {
        assertThat(Mounts.typeOf(device, MOUNTS)).isEqualTo(type);
    }

    @Test
    @OnlyOnLinux("the table of mounts")
    void shouldReadTheTableOfThisProcess() throws IOException {
        assertThat(Mounts.typeOf(Path.of("/proc/self/stat"))).isEqualTo("proc");
    }
}
