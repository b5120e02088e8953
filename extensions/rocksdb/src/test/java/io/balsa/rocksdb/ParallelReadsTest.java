package io.balsa.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.statemachine.ResponseWriter;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDB;

class ParallelReadsTest {
    @Test
    void shouldReleaseTheViewOfAnAnswerThatNeverStarts(@TempDir final Path folder) throws Exception {
        final ResponseWriter waiting = (ResponseWriter) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {ResponseWriter.class}, (proxy, method, arguments) -> null);
        DatabaseFiles.loadLibrary();
        try (RocksDB rocks = RocksDB.open(folder.toString())) {
            try (ParallelReads reads = new ParallelReads(rocks, Runnable::run)) {
                reads.answer(waiting, (view, late) -> {});
                assertThat(rocks.getLongProperty("rocksdb.num-snapshots")).isOne();
            }

            assertThat(rocks.getLongProperty("rocksdb.num-snapshots")).isZero();
        }
    }
}
