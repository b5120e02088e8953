package io.balsa.tools.setup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.disk.Disk;
import io.balsa.disk.FileDisk;
import io.balsa.disk.OwnerOnly;
import io.balsa.disk.WholeFile;
import io.balsa.node.Member;
import io.balsa.tools.Authority;
import io.balsa.tools.ClusterException;
import io.balsa.tools.ServerOptions;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The files of {@code balsa setup}. Only their owner can read them.
 *
 * <pre>
 *   FOLDER/setup.properties   the {@link SetupPlan}
 *   FOLDER/authority/         the {@link Authority}; no machine needs it
 *   FOLDER/node-1/            settings, certificate and key of a machine, and the authority's certificate
 *   FOLDER/user-anna/         the same for a user
 * </pre>
 *
 * <p>The folder of a machine or user gets its name when it is complete, and is never changed afterwards.
 */
final class SetupFolder {
    static final int AUTHORITY_DAYS = 3650;

    /** A certificate is valid from an hour ago, because the clock of another machine may be behind. */
    private static final List<String> START = List.of("-startdate", "-1H");

    private final Disk disk = new FileDisk();
    private final Path path;
    private final Authority authority;

    SetupFolder(final Path path) {
        this.path = path;
        authority = new Authority(authorityFolder());
    }

    Path planFile() {
        return path.resolve("setup.properties");
    }

    Path authorityFolder() {
        return path.resolve("authority");
    }

    Path of(final Member machine) {
        return path.resolve("node-" + machine.nodeId());
    }

    Path ofUser(final String name) {
        return path.resolve("user-" + name);
    }

    static boolean isWritten(final Path folder) {
        return Files.exists(folder, LinkOption.NOFOLLOW_LINKS);
    }

    /** Returns the plan of an earlier run. */
    Optional<SetupPlan> plan() {
        if (!Files.exists(planFile())) {
            return Optional.empty();
        }
        // No machine would trust a certificate of a new authority.
        if (!authority.exists()) {
            throw new ClusterException("the authority of this cluster is missing: folder=" + authorityFolder()
                    + "; put it back, or use another --dir for a new cluster");
        }
        try {
            return Optional.of(SetupPlan.of(ServerOptions.read(planFile())));
        } catch (final IllegalArgumentException e) {
            throw new ClusterException(e.getMessage() + "; correct the file " + planFile(), e);
        }
    }

    /** Records the plan. The authority comes first, so a plan without one shows that it was taken away. */
    void store(final SetupPlan plan) throws IOException {
        // The time tells the authorities of one cluster apart while the operator replaces one.
        final String name =
                "Balsa cluster " + plan.clusterId() + " " + Instant.now().truncatedTo(ChronoUnit.SECONDS);
        authority.createIfMissing(name, validFor(AUTHORITY_DAYS));
        write(planFile(), "Each further machine gets these settings, except for setup.*", plan.toSettings());
    }

    void writeMachine(final SetupPlan plan, final Member machine, final Map<String, String> settings, final int days)
            throws IOException {
        final Path unfinished = begin(of(machine), plan);
        final List<String> options = validFor(days);
        options.addAll(List.of("-ext", "san=" + plan.alternativeNames(machine)));
        final String name = plan.store().fileName;
        issue("node " + machine.nodeId(), options, unfinished, name);
        write(unfinished.resolve(name + ".properties"), "balsa node --help lists all settings.", settings);
        finish(unfinished, of(machine));
    }

    void writeUser(final SetupPlan plan, final String name, final int days) throws IOException {
        final Path unfinished = begin(ofUser(name), plan);
        issue(name, validFor(days), unfinished, SetupPlan.USER_FILE);
        write(userFile(unfinished), "Name this file in BALSA_AT, or in BALSA_TLS.", plan.userSettings());
        finish(unfinished, ofUser(name));
    }

    static Path userFile(final Path folder) {
        return folder.resolve(SetupPlan.USER_FILE + ".properties");
    }

    /** The dot keeps the name apart from that of every user, and out of a shell's {@code node-*}. */
    private Path begin(final Path folder, final SetupPlan plan) throws IOException {
        final Path unfinished = path.resolve("." + folder.getFileName());
        OwnerOnly.createDirectories(unfinished);
        write(unfinished.resolve(plan.store().authoritiesFile), WholeFile.read(authority.certificateFile()));
        return unfinished;
    }

    private void issue(final String commonName, final List<String> options, final Path folder, final String fileName) {
        authority.issue(commonName, options, folder.resolve(fileName + ".pem"), folder.resolve(fileName + ".key"));
    }

    private void finish(final Path unfinished, final Path folder) throws IOException {
        // Unlike a rename of the disk, this move never replaces its target.
        Files.move(unfinished, folder);
        disk.syncDirectory(path.toAbsolutePath());
    }

    private static List<String> validFor(final int days) {
        final List<String> options = new ArrayList<>(START);
        options.addAll(List.of("-validity", Integer.toString(days)));
        return options;
    }

    /** Operators edit these files. {@code Properties.store} would escape each colon and equals sign of an address. */
    private void write(final Path file, final String comment, final Map<String, String> settings) throws IOException {
        final String text = settings.entrySet().stream()
                .map(entry -> entry.getKey() + "=" + entry.getValue())
                .map(line -> line.replace("\\", "\\\\").replace("\n", "\\n").replace("\r", "\\r"))
                .collect(Collectors.joining("\n", "# " + comment + "\n", "\n"));
        write(file, text.getBytes(UTF_8));
    }

    private void write(final Path file, final byte[] bytes) throws IOException {
        WholeFile.replace(disk, file.toAbsolutePath(), target -> target.write(0, ByteBuffer.wrap(bytes)));
    }
}
