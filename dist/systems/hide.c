/* Hides the files that only Linux has from Java code and from bash, with LD_PRELOAD. A mount would also break what has another
   implementation on macOS: HotSpot, native libraries, and the JDK's process handles, which read through fopen. */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fnmatch.h>
#include <netinet/in.h>
#include <string.h>

static const char *shown(const char *path, void *caller) {
    static const char *const hidden[] = {"/proc/", "/sys/", "/dev/full", "/dev/shm"};
    Dl_info code;
    if (path && !fnmatch("/proc/[0-9]*/cmdline", path, 0)) return path; /* for ProcessHandle.info */
    for (unsigned i = 0; path && i < sizeof hidden / sizeof *hidden; i++)
        if (!strncmp(path, hidden[i], strlen(hidden[i])) && dladdr(caller, &code) &&
            (strstr(code.dli_fname, "/libnio.so") || strstr(code.dli_fname, "/libjava.so") || strstr(code.dli_fname, "bash")))
            return "/hidden/from/this/process";
    return path;
}

/* Each of these functions takes at most five words. */
#define NEXT(name) ((long (*)(long, long, long, long, long)) dlsym(RTLD_NEXT, #name))
#define SHOWN shown(path, __builtin_return_address(0))
#define PATH_FIRST(name) \
    long name(const char *path, long b, long c, long d, long e) { return NEXT(name)((long) SHOWN, b, c, d, e); }
#define PATH_SECOND(name) \
    long name(long a, const char *path, long c, long d, long e) { return NEXT(name)(a, (long) SHOWN, c, d, e); }

PATH_FIRST(open) PATH_FIRST(open64) PATH_FIRST(opendir) PATH_FIRST(access) PATH_FIRST(realpath)
PATH_FIRST(stat) PATH_FIRST(stat64) PATH_FIRST(lstat) PATH_FIRST(lstat64) PATH_FIRST(statvfs64)
PATH_SECOND(__xstat64) PATH_SECOND(__lxstat64) PATH_SECOND(statx) PATH_SECOND(faccessat)

/* The only loopback address of IPv4 that macOS has is 127.0.0.1. */
int bind(int socket, __CONST_SOCKADDR_ARG address, socklen_t length) {
    const struct sockaddr_in6 *six = address.__sockaddr_in6__;
    const unsigned char *four = six->sin6_family == AF_INET ? (const unsigned char *) &address.__sockaddr_in__->sin_addr
        : six->sin6_family == AF_INET6 && IN6_IS_ADDR_V4MAPPED(&six->sin6_addr) ? six->sin6_addr.s6_addr + 12 : NULL;
    if (four && four[0] == 127 && memcmp(four + 1, "\0\0\1", 3)) return errno = EADDRNOTAVAIL, -1;
    return NEXT(bind)(socket, (long) six, length, 0, 0);
}
