// Makes NFS clients wait for an unavailable export. Ganesha itself returns NFS4ERR_STALE for an export that is not
// loaded, and NFS4ERR_SERVERFAULT or NFS4ERR_IO without bricks. Even a hard mount passes those on to programs.
//
// The gateway's agent preloads this library and controls it (Agent/holds.py). The library is also a dependency of
// wrapper.c, because the back end's calls ignore LD_PRELOAD.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <unistd.h>

enum { SERVE, HOLD, PASS_ERRORS };
// include/nfsv41.h, and enum nfs_req_result.
enum { OP_PUTFH = 22, NFS4ERR_DELAY = 10008, NFS_REQ_ERROR = 2 };
// include/fsal_types.h.
enum { ERR_FSAL_DELAY = 10008, ERR_FSAL_IN_GRACE = 10095 };

// nfs_argop4 and nfs_resop4, with only the members for PUTFH.
struct request {
    int operation;
    struct { unsigned length; const uint8_t *bytes; } handle;
};
struct response {
    int operation;
    union { int status; uint64_t alignment; };
};

// By export ID. The agent writes `mode`, and this library writes `error`.
static volatile struct { uint8_t mode, error; } *exports;
// The export of this thread's request, or 0.
static __thread uint16_t current;
// Whether that request may be locking or unlocking a file. wrapper.c sets it.
__thread bool gd2_is_locking;

static int (*next_putfh)(struct request *, void *, struct response *);
static int (*next_sendreply)(void *);
static int (*next_error)(int);

__attribute__((constructor)) static void load(void) {
    next_putfh = dlsym(RTLD_NEXT, "nfs4_op_putfh");
    next_sendreply = dlsym(RTLD_NEXT, "svc_sendreply");
    next_error = dlsym(RTLD_NEXT, "posix2fsal_error");
    const char *path = getenv("GD2_HOLDS");
    if (!path) return;
    int file = open(path, O_RDWR | O_CLOEXEC);
    exports = mmap(NULL, 65536 * sizeof *exports, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
    if (exports == MAP_FAILED) abort();
    close(file);
}

int nfs4_op_putfh(struct request *request, void *compound, struct response *response) {
    // The export's ID follows a version and flags (include/nfs_fh.h, file_handle_v4).
    const uint8_t *handle = request->handle.bytes;
    current = exports && request->handle.length >= 4 ? handle[2] << 8 | handle[3] : 0;
    gd2_is_locking = false;
    if (!current || (exports[current].mode != HOLD && !exports[current].error))
        return next_putfh(request, compound, response);
    response->operation = OP_PUTFH;
    response->status = NFS4ERR_DELAY;
    return NFS_REQ_ERROR;
}

int svc_sendreply(void *request) {
    current = 0;
    return next_sendreply(request);
}

// ENOTCONN means no quorum. The other two come from a descriptor that a graph change or a reconnection has broken.
// The error is never cleared: unsynced writes may be lost, so a retried COMMIT must get a new write verifier.
int posix2fsal_error(int error) {
    if (current && exports[current].mode != PASS_ERRORS && (error == ENOTCONN || error == EBADFD || error == EBADF)) {
        exports[current].error = error;
        // For a lock, Ganesha reports a delay as a conflict (SAL/state_misc.c, state_error_convert).
        return gd2_is_locking ? ERR_FSAL_IN_GRACE : ERR_FSAL_DELAY;
    }
    return next_error(error);
}
