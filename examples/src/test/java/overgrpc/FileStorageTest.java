package overgrpc;

import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.raw.Ready;
import io.balsa.consensus.raw.Snapshot;
import io.balsa.testkit.StorageContract;
import java.io.IOException;
import java.nio.file.Path;

class FileStorageTest extends StorageContract<FileStorage> {
    @Override
    protected FileStorage open(final Path directory, final Membership firstMembers) throws IOException {
        return new FileStorage(directory, firstMembers);
    }

    @Override
    protected void save(final FileStorage storage, final Ready ready) throws IOException {
        storage.save(ready);
    }

    @Override
    protected void compact(final FileStorage storage, final Snapshot snapshot) throws IOException {
        storage.compact(snapshot);
    }
}
