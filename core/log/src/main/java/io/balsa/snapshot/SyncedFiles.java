package io.balsa.snapshot;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;

/** The files of a snapshot that is about to be published, and their current places. Their bytes are durable. */
record SyncedFiles(List<ListedFile> list, Function<ListedFile, Path> places) {
    static final SyncedFiles NONE = new SyncedFiles(List.of(), file -> Path.of(file.name()));
}
