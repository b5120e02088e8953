package io.balsa.etcd;

import io.balsa.etcd.KvMessages.ResponseHeader;
import io.balsa.etcd.protobuf.Field;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Messages of the service {@code etcdserverpb.Auth}. */
final class AuthMessages {
    private AuthMessages() {}

    enum PermissionType {
        READ,
        WRITE,
        READWRITE
    }

    record Permission(@Field(name = "permType") PermissionType permType, byte[] key, byte[] rangeEnd) {}

    record UserAddOptions(boolean noPassword) {}

    /** A request without fields. It is used to enable or disable authentication, to get its status, and to list users or roles. */
    record AuthRequest() {}

    /** An answer that says only that the request was executed. */
    record AuthResponse(@Nullable ResponseHeader header) {}

    record AuthStatusResponse(
            @Nullable ResponseHeader header,
            boolean enabled,
            @Field(name = "authRevision", unsigned = true) long authRevision) {}

    record AuthenticateRequest(String name, String password) {}

    record AuthenticateResponse(@Nullable ResponseHeader header, String token) {}

    record UserAddRequest(
            String name,
            String password,
            @Nullable UserAddOptions options,
            @Field(name = "hashedPassword") String hashedPassword) {}

    record UserChangePasswordRequest(
            String name,
            String password,
            @Field(name = "hashedPassword") String hashedPassword) {}

    record UserGrantRoleRequest(String user, String role) {}

    record UserRevokeRoleRequest(String name, String role) {}

    /** A request that contains only the name of a user, or the name of a role to create. */
    record NameRequest(String name) {}

    /** Names an existing role. */
    record RoleRequest(String role) {}

    /** The roles of a user, or all roles. */
    record RolesResponse(@Nullable ResponseHeader header, List<String> roles) {}

    record UserListResponse(@Nullable ResponseHeader header, List<String> users) {}

    record RoleGetResponse(@Nullable ResponseHeader header, List<Permission> perm) {}

    record RoleGrantPermissionRequest(String name, @Nullable Permission perm) {}

    record RoleRevokePermissionRequest(String role, byte[] key, byte[] rangeEnd) {}
}
