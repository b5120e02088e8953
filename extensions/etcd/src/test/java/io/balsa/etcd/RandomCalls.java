package io.balsa.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import com.google.protobuf.UnknownFieldSet;
import io.balsa.etcd.ApiClient.Call;
import io.etcd.jetcd.api.AuthEnableRequest;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthRoleAddRequest;
import io.etcd.jetcd.api.AuthRoleDeleteRequest;
import io.etcd.jetcd.api.AuthRoleGetRequest;
import io.etcd.jetcd.api.AuthRoleGrantPermissionRequest;
import io.etcd.jetcd.api.AuthRoleListRequest;
import io.etcd.jetcd.api.AuthRoleRevokePermissionRequest;
import io.etcd.jetcd.api.AuthUserAddRequest;
import io.etcd.jetcd.api.AuthUserDeleteRequest;
import io.etcd.jetcd.api.AuthUserGetRequest;
import io.etcd.jetcd.api.AuthUserGrantRoleRequest;
import io.etcd.jetcd.api.AuthUserListRequest;
import io.etcd.jetcd.api.AuthUserRevokeRoleRequest;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrantRequest;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.LeaseRevokeRequest;
import io.etcd.jetcd.api.LeaseTimeToLiveRequest;
import io.etcd.jetcd.api.Permission;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.grpc.MethodDescriptor;
import io.grpc.protobuf.ProtoUtils;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * Creates random requests for a small number of keys and leases, so that most requests touch the same keys as earlier ones. Some requests
 * are invalid.
 */
final class RandomCalls {
    private static final String[] KEYS = {"a", "a/1", "a/2", "a/2/x", "a/3", "b", "b0", "c", "\u00ff", "z"};
    /** Names of users and roles. */
    private static final String[] NAMES = {"", "root", "ana", "ben"};

    private static final String PASSWORD = "secret";
    private static final int LEASES = 5;
    private static final int LEASE_TTL_S = 10_000;
    private static final int COMPARE_LEASE = 4;
    private static final int COMPARE_LEASE_FIELD = 8;
    /** The generated classes do not know this method. Its request is empty, and its answer has only unknown fields. */
    private static final MethodDescriptor<Empty, Empty> LEASE_LEASES = MethodDescriptor.<Empty, Empty>newBuilder()
            .setType(MethodDescriptor.MethodType.UNARY)
            .setFullMethodName("etcdserverpb.Lease/LeaseLeases")
            .setRequestMarshaller(ProtoUtils.marshaller(Empty.getDefaultInstance()))
            .setResponseMarshaller(ProtoUtils.marshaller(Empty.getDefaultInstance()))
            .build();

    private static final ByteString END = ByteString.copyFrom(new byte[1]);

    private final Random random;
    private final RandomElections elections;
    private final RandomMaintenance maintenance;
    /** Highest revision in an answer. Requests name revisions around it. */
    private long revision = 1;
    /** Revision of the newest request for a compaction. */
    private long compaction;

    RandomCalls(final long seed) {
        random = new Random(seed);
        elections = new RandomElections(random);
        maintenance = new RandomMaintenance(random);
    }

    /** Notes the revision of an answer. */
    void onRevision(final long newRevision) {
        revision = Math.max(revision, newRevision);
    }

    Call<?, ?> next() {
        // An alarm must end soon, because it stops most writes.
        if (maintenance.hasAlarm() && random.nextInt(4) == 0) {
            return maintenance.otherAlarm();
        }
        final int kind = random.nextInt(121);
        if (kind < 30) {
            return new Call<>(KVGrpc.getPutMethod(), put());
        } else if (kind < 55) {
            return new Call<>(KVGrpc.getRangeMethod(), range());
        } else if (kind < 62) {
            return new Call<>(KVGrpc.getDeleteRangeMethod(), delete());
        } else if (kind < 84) {
            // During an alarm, etcd still executes the puts of nested transactions.
            return new Call<>(KVGrpc.getTxnMethod(), transaction(maintenance.hasAlarm() ? 0 : 2));
        } else if (kind < 85) {
            compaction = oldRevision();
            final CompactionRequest request = CompactionRequest.newBuilder()
                    .setRevision(compaction)
                    .setPhysical(random.nextBoolean())
                    .build();
            return new Call<>(KVGrpc.getCompactMethod(), request);
        } else if (kind < 100) {
            return lease(kind);
        } else if (kind < 110) {
            return rights(kind);
        } else if (kind < 116) {
            return elections.next(revision, 1 + random.nextInt(LEASES - 1));
        } else if (kind < 120) {
            return maintenance.next(random.nextInt(3) == 0 ? compaction : oldRevision());
        }
        return login(name(), PASSWORD);
    }

    /** Returns the request that lets the servers accept all writes again. */
    Call<?, ?> disarm() {
        return maintenance.disarm();
    }

    /** Returns requests that enable users, and then log in with right and wrong passwords. Later requests would need a token. */
    static List<Call<?, ?>> logins() {
        final List<Call<?, ?>> calls = new ArrayList<>(List.of(
                addUser("root"),
                addRole("root"),
                grantRole("root", "root"),
                new Call<>(AuthGrpc.getAuthEnableMethod(), AuthEnableRequest.getDefaultInstance()),
                login("root", "wrong"),
                login("root", ""),
                login("unknown", PASSWORD)));
        for (final String name : NAMES) {
            calls.add(login(name, PASSWORD));
        }
        return calls;
    }

    private static Call<?, ?> login(final String user, final String password) {
        return new Call<>(
                AuthGrpc.getAuthenticateMethod(),
                AuthenticateRequest.newBuilder()
                        .setName(user)
                        .setPassword(password)
                        .build());
    }

    private static Call<?, ?> addUser(final String user) {
        return new Call<>(
                AuthGrpc.getUserAddMethod(),
                AuthUserAddRequest.newBuilder()
                        .setName(user)
                        .setPassword(PASSWORD)
                        .build());
    }

    private static Call<?, ?> addRole(final String role) {
        return new Call<>(
                AuthGrpc.getRoleAddMethod(),
                AuthRoleAddRequest.newBuilder().setName(role).build());
    }

    private static Call<?, ?> grantRole(final String user, final String role) {
        return new Call<>(
                AuthGrpc.getUserGrantRoleMethod(),
                AuthUserGrantRoleRequest.newBuilder()
                        .setUser(user)
                        .setRole(role)
                        .build());
    }

    private Call<?, ?> lease(final int kind) {
        if (kind < 90) {
            return new Call<>(
                    LeaseGrpc.getLeaseGrantMethod(),
                    LeaseGrantRequest.newBuilder()
                            .setID(1 + random.nextInt(LEASES - 1))
                            .setTTL(LEASE_TTL_S + random.nextInt(10))
                            .build());
        } else if (kind < 92) {
            return new Call<>(
                    LeaseGrpc.getLeaseRevokeMethod(),
                    LeaseRevokeRequest.newBuilder().setID(leaseId()).build());
        } else if (kind < 94) {
            return new Call<>(
                    LeaseGrpc.getLeaseKeepAliveMethod(),
                    LeaseKeepAliveRequest.newBuilder().setID(leaseId()).build());
        } else if (kind < 98) {
            return new Call<>(
                    LeaseGrpc.getLeaseTimeToLiveMethod(),
                    LeaseTimeToLiveRequest.newBuilder()
                            .setID(leaseId())
                            .setKeys(random.nextBoolean())
                            .build());
        }
        return new Call<>(LEASE_LEASES, Empty.getDefaultInstance());
    }

    private Call<?, ?> rights(final int kind) {
        final String user = name();
        final String role = name();
        return switch (kind) {
            case 100 -> addUser(user);
            case 101 ->
                random.nextBoolean()
                        ? new Call<>(
                                AuthGrpc.getUserDeleteMethod(),
                                AuthUserDeleteRequest.newBuilder().setName(user).build())
                        : new Call<>(
                                AuthGrpc.getRoleDeleteMethod(),
                                AuthRoleDeleteRequest.newBuilder().setRole(role).build());
            case 102 ->
                new Call<>(
                        AuthGrpc.getUserGetMethod(),
                        AuthUserGetRequest.newBuilder().setName(user).build());
            case 103 ->
                random.nextBoolean()
                        ? new Call<>(AuthGrpc.getUserListMethod(), AuthUserListRequest.getDefaultInstance())
                        : new Call<>(AuthGrpc.getRoleListMethod(), AuthRoleListRequest.getDefaultInstance());
            case 104 -> grantRole(user, role);
            case 105 ->
                new Call<>(
                        AuthGrpc.getUserRevokeRoleMethod(),
                        AuthUserRevokeRoleRequest.newBuilder()
                                .setName(user)
                                .setRole(role)
                                .build());
            case 106 -> addRole(role);
            case 107 ->
                new Call<>(
                        AuthGrpc.getRoleGetMethod(),
                        AuthRoleGetRequest.newBuilder().setRole(role).build());
            case 108 ->
                new Call<>(
                        AuthGrpc.getRoleGrantPermissionMethod(),
                        AuthRoleGrantPermissionRequest.newBuilder()
                                .setName(role)
                                .setPerm(permission())
                                .build());
            default -> new Call<>(AuthGrpc.getRoleRevokePermissionMethod(), revocation(role, permission()));
        };
    }

    private static AuthRoleRevokePermissionRequest revocation(final String role, final Permission permission) {
        return AuthRoleRevokePermissionRequest.newBuilder()
                .setRole(role)
                .setKey(permission.getKey())
                .setRangeEnd(permission.getRangeEnd())
                .build();
    }

    private String name() {
        return NAMES[random.nextInt(NAMES.length)];
    }

    private Permission permission() {
        // Each key has only one range: etcd can grant a range twice if there is another one with the same key.
        final int key = random.nextInt(2);
        return Permission.newBuilder()
                .setKey(ByteString.copyFromUtf8(KEYS[key]))
                .setRangeEnd(key == 0 ? ByteString.EMPTY : END)
                .setPermTypeValue(random.nextInt(3))
                .build();
    }

    private PutRequest put() {
        final PutRequest.Builder put = PutRequest.newBuilder().setKey(key()).setPrevKv(random.nextBoolean());
        final int kind = random.nextInt(20);
        if (kind == 0) {
            put.setIgnoreValue(true);
        } else {
            put.setValue(value());
        }
        if (kind == 1) {
            put.setIgnoreLease(true);
        } else if (kind < 8) {
            put.setLease(leaseId());
        }
        if (kind == 2) {
            put.setIgnoreValue(random.nextBoolean()).setIgnoreLease(random.nextBoolean());
        }
        return put.build();
    }

    private RangeRequest range() {
        final RangeRequest.Builder range = RangeRequest.newBuilder().setKey(key());
        final ByteString end = end();
        if (end != null) {
            range.setRangeEnd(end);
        }
        if (random.nextInt(3) == 0) {
            range.setLimit(random.nextInt(5) - 1);
        }
        if (random.nextInt(3) == 0) {
            range.setRevision(oldRevision());
        }
        if (random.nextInt(3) == 0) {
            range.setSortOrderValue(random.nextInt(3)).setSortTargetValue(random.nextInt(5));
        }
        if (random.nextInt(8) == 0) {
            range.setMinModRevision(oldRevision()).setMaxCreateRevision(oldRevision());
        }
        if (random.nextInt(8) == 0) {
            range.setMaxModRevision(oldRevision()).setMinCreateRevision(oldRevision());
        }
        return range.setKeysOnly(random.nextInt(5) == 0)
                .setCountOnly(random.nextInt(8) == 0)
                .setSerializable(random.nextInt(4) == 0)
                .build();
    }

    private DeleteRangeRequest delete() {
        final DeleteRangeRequest.Builder delete =
                DeleteRangeRequest.newBuilder().setKey(key()).setPrevKv(random.nextBoolean());
        final ByteString end = random.nextBoolean() ? null : end();
        return (end == null ? delete : delete.setRangeEnd(end)).build();
    }

    private TxnRequest transaction(final int depth) {
        final TxnRequest.Builder transaction = TxnRequest.newBuilder();
        for (int i = random.nextInt(3); i > 0; i--) {
            transaction.addCompare(compare());
        }
        for (int i = random.nextInt(4); i > 0; i--) {
            transaction.addSuccess(operation(depth));
        }
        for (int i = random.nextInt(3); i > 0; i--) {
            transaction.addFailure(operation(depth));
        }
        return transaction.build();
    }

    private RequestOp operation(final int depth) {
        final RequestOp.Builder operation = RequestOp.newBuilder();
        return switch (random.nextInt(20)) {
            case 0 -> operation.build();
            case 1, 2 ->
                depth == 0
                        ? operation(depth)
                        : operation.setRequestTxn(transaction(depth - 1)).build();
            case 3, 4, 5 -> {
                final DeleteRangeRequest delete = delete();
                // etcd does not see that such a range overlaps with a put, and can crash.
                yield delete.getRangeEnd().equals(END)
                        ? operation(depth)
                        : operation.setRequestDeleteRange(delete).build();
            }
            case 6, 7, 8, 9, 10 -> operation.setRequestRange(range()).build();
            default -> operation.setRequestPut(put()).build();
        };
    }

    private Compare compare() {
        final Compare.Builder compare = Compare.newBuilder()
                .setKey(key())
                .setResultValue(random.nextInt(4))
                .setTargetValue(random.nextInt(5));
        final ByteString end = random.nextInt(4) == 0 ? end() : null;
        if (end != null) {
            compare.setRangeEnd(end);
        }
        return switch (compare.getTargetValue()) {
            case Compare.CompareTarget.VERSION_VALUE ->
                compare.setVersion(random.nextInt(4)).build();
            case Compare.CompareTarget.CREATE_VALUE ->
                compare.setCreateRevision(random.nextBoolean() ? 0 : oldRevision())
                        .build();
            case Compare.CompareTarget.MOD_VALUE ->
                compare.setModRevision(random.nextBoolean() ? 0 : oldRevision()).build();
            case Compare.CompareTarget.VALUE_VALUE -> compare.setValue(value()).build();
            case COMPARE_LEASE ->
                // The generated class does not know this field.
                compare.setUnknownFields(UnknownFieldSet.newBuilder()
                                .addField(
                                        COMPARE_LEASE_FIELD,
                                        UnknownFieldSet.Field.newBuilder()
                                                .addVarint(random.nextInt(LEASES))
                                                .build())
                                .build())
                        .build();
            default -> throw new IllegalStateException("no such target: target=" + compare.getTargetValue());
        };
    }

    private ByteString key() {
        return random.nextInt(200) == 0 ? ByteString.EMPTY : ByteString.copyFromUtf8(KEYS[random.nextInt(KEYS.length)]);
    }

    /** Returns the end of a range, or null for a single key. */
    private @Nullable ByteString end() {
        return switch (random.nextInt(5)) {
            case 0 -> null;
            case 1 -> END;
            default -> key();
        };
    }

    private ByteString value() {
        return ByteString.copyFromUtf8("v" + random.nextInt(4));
    }

    /** Returns a revision that is usually known, but can be compacted or not reached yet. */
    private long oldRevision() {
        return Math.max(0, revision + 1 - random.nextInt(random.nextInt(10) == 0 ? 200 : 20));
    }

    private long leaseId() {
        return random.nextInt(LEASES);
    }
}
