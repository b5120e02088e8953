package io.balsa.compare.maven;

import io.balsa.compare.build.OwnPlugin;
import java.io.File;
import java.util.List;
import org.eclipse.aether.artifact.Artifact;
import org.eclipse.aether.repository.WorkspaceReader;
import org.eclipse.aether.repository.WorkspaceRepository;
import org.jspecify.annotations.Nullable;

/** The extension of Maven that {@link OwnPlugin} writes. It runs without any other class of this program. */
public final class PluginReader implements WorkspaceReader {
    private final WorkspaceRepository repository = new WorkspaceRepository("versus");

    @Override
    public WorkspaceRepository getRepository() {
        return repository;
    }

    @Override
    public @Nullable File findArtifact(final Artifact artifact) {
        final String file = System.getProperty(OwnPlugin.PREFIX + artifact.getExtension());
        return file == null || findVersions(artifact).isEmpty() ? null : new File(file);
    }

    @Override
    public List<String> findVersions(final Artifact artifact) {
        final boolean isPlugin = artifact.getGroupId().equals("io.balsa")
                && artifact.getArtifactId().equals("versus")
                && artifact.getBaseVersion().equals(System.getProperty(OwnPlugin.PREFIX + "version"));
        return isPlugin ? List.of(artifact.getBaseVersion()) : List.of();
    }
}
