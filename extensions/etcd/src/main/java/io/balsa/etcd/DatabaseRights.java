package io.balsa.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.codec.PrintableText;
import io.balsa.etcd.AuthMessages.Permission;
import io.balsa.etcd.AuthMessages.UserAddOptions;
import io.balsa.etcd.bolt.BoltBucket;
import io.balsa.etcd.bolt.BoltFile;
import io.balsa.etcd.bolt.BoltReader;
import io.balsa.etcd.protobuf.BinaryReader;
import io.balsa.etcd.protobuf.BinaryWriter;
import io.balsa.etcd.protobuf.MessageType;
import io.balsa.kv.KvRights;
import io.balsa.kv.KvUsers;
import io.balsa.monitoring.Logs;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Reads and writes the users and roles in a database of etcd. Threading: stateless; blocks on the disk. */
final class DatabaseRights {
    private static final System.Logger LOGGER = Logs.named(EtcdGateway.class.getName());
    private static final String STATUS = "auth";
    private static final String USERS = "authUsers";
    private static final String ROLES = "authRoles";
    private static final String ENABLED = "authEnabled";
    private static final MessageType<StoredUser> USER = MessageType.of(StoredUser.class);
    private static final MessageType<StoredRole> ROLE = MessageType.of(StoredRole.class);

    private record StoredUser(
            String name,
            byte[] password,
            List<String> roles,
            @Nullable UserAddOptions options) {}

    private record StoredRole(String name, List<Permission> permissions) {}

    private DatabaseRights() {}

    /** @throws IllegalArgumentException if the file is damaged */
    static KvRights read(final BoltReader file) throws IOException {
        final Map<String, KvRights.User> users = new HashMap<>();
        final Map<String, List<KvRights.Permission>> roles = new HashMap<>();
        final Map<String, byte[]> status = new HashMap<>();
        final boolean hasStatus = file.forEach(STATUS, (key, value) -> status.put(new String(key, UTF_8), value));
        final boolean hasUsers = file.forEach(USERS, (key, value) -> {
            final StoredUser user = BinaryReader.read(USER, value);
            final boolean hasPassword = user.options == null || !user.options.noPassword();
            users.put(
                    checked(key, user.name),
                    new KvRights.User(hasPassword ? Passwords.imported(user.password) : null, user.roles));
        });
        final boolean hasRoles = file.forEach(ROLES, (key, value) -> {
            final StoredRole role = BinaryReader.read(ROLE, value);
            roles.put(
                    checked(key, role.name),
                    role.permissions.stream().map(RightsChanges::permission).toList());
        });
        if (hasStatus != hasUsers || hasStatus != hasRoles) {
            throw new IllegalArgumentException("a bucket of users or roles is missing");
        }
        return new KvRights(
                status.containsKey(ENABLED) && !Arrays.equals(status.get(ENABLED), new byte[1]), users, roles);
    }

    private static String checked(final byte[] key, final String name) {
        if (!name.equals(new String(key, UTF_8))) {
            throw new IllegalArgumentException(
                    "a user or role is stored under another name: name=" + PrintableText.name(name));
        }
        return name;
    }

    /** Writes the rights, unless they were never changed. */
    static void write(final KvUsers.Version version, final BoltFile file) throws IOException {
        if (version.number() == 0) {
            return;
        }
        final KvRights rights = version.rights();
        final Set<String> lost = new TreeSet<>();
        write(file.bucket(USERS), rights.users(), (name, user) -> {
            final byte[] hash = Passwords.exported(user.password());
            if (hash.length == 0 && user.password() != null) {
                lost.add(name);
            }
            return BinaryWriter.toBytes(
                    USER, new StoredUser(name, hash, user.roles(), new UserAddOptions(user.password() == null)));
        });
        write(
                file.bucket(ROLES),
                rights.roles(),
                (name, permissions) -> BinaryWriter.toBytes(ROLE, new StoredRole(name, messages(permissions))));
        final BoltBucket status = file.bucket(STATUS);
        status.add(ENABLED.getBytes(UTF_8), new byte[] {(byte) (rights.isEnabled() ? 1 : 0)});
        status.add(
                "authRevision".getBytes(UTF_8),
                ByteBuffer.allocate(Long.BYTES).putLong(version.number() + 1).array());
        status.finish();
        if (!lost.isEmpty()) {
            LOGGER.log(
                    System.Logger.Level.WARNING,
                    "a snapshot for etcd lacks some passwords: users=" + PrintableText.name(lost.toString())
                            + "; set them again with etcdctl user passwd, and save a new snapshot");
        }
    }

    /** etcd expects the order of the keys, and a zero byte in place of an empty start. */
    private static List<Permission> messages(final List<KvRights.Permission> permissions) {
        return permissions.stream()
                .filter(permission -> permission.canRead() || permission.canWrite())
                .map(RightsChanges::message)
                .map(message -> message.key().length > 0 || message.rangeEnd().length == 0
                        ? message
                        : new Permission(message.permType(), new byte[1], message.rangeEnd()))
                .sorted(Comparator.comparing(Permission::key, Arrays::compareUnsigned))
                .toList();
    }

    private static <T> void write(
            final BoltBucket bucket, final Map<String, T> byName, final BiFunction<String, T, byte[]> encoder)
            throws IOException {
        final NavigableMap<byte[], byte[]> sorted = new TreeMap<>(Arrays::compareUnsigned);
        byName.forEach((name, item) -> sorted.put(name.getBytes(UTF_8), encoder.apply(name, item)));
        // A bucket cannot have an empty key.
        for (final Map.Entry<byte[], byte[]> entry :
                sorted.tailMap(new byte[0], false).entrySet()) {
            bucket.add(entry.getKey(), entry.getValue());
        }
        bucket.finish();
    }
}
