// Ganesha loads this library as its Gluster back end. The real back end is a dependency of the library, so its calls
// resolve here first. LD_PRELOAD would have no effect, because Ganesha loads back ends with RTLD_DEEPBIND.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <stdbool.h>
#include <stddef.h>
#include <sys/stat.h>
#include <sys/types.h>

// The start of the structure in include/fsal_api.h.
struct fsal_obj_handle {
    void *handles[2], *fs, *fsal, *obj_ops;
};

// sys/acl.h.
enum { ACL_TYPE_ACCESS = 0x8000 };

// fsal_status_t.
struct status { int major, minor; };

// hold.c.
extern __thread bool gd2_is_locking;

// Ganesha 4.3 neither passes nor reads the second argument.
static void (*next_fini)(struct fsal_obj_handle *, bool);
static int (*next_init)(void *);
static void *(*next_create)(void *, void *, const char *, int, mode_t, void *, void *);
static void *(*next_get_acl)(void *, void *, int);
static int (*next_get_xattr)(void *, void *, const char *, void *, size_t);
static int (*next_read_link)(void *, void *, char *, size_t);
static int (*next_stat)(void *, void *, struct stat *);
static int (*look_up)(void *, void *, struct stat *);
static void *(*open_handle)(void *, void *, int);
static ssize_t (*get_file_xattr)(void *, const char *, void *, size_t);
static int (*close_file)(void *);
static int (*next_set_owner)(void *, void *, int);
static struct status (*next_start_io)(void *, void *, void *, void *, void *, int, bool, void *, bool, void *);
static int (*set_option)(void *, const char *, const char *, const char *);

__attribute__((constructor)) static void load(void) {
    next_fini = dlsym(RTLD_NEXT, "fsal_obj_handle_fini");
    next_init = dlsym(RTLD_NEXT, "glfs_init");
    next_create = dlsym(RTLD_NEXT, "glfs_h_creat_open");
    next_get_acl = dlsym(RTLD_NEXT, "glfs_h_acl_get");
    next_get_xattr = dlsym(RTLD_NEXT, "glfs_h_getxattrs");
    next_read_link = dlsym(RTLD_NEXT, "glfs_h_readlink");
    next_stat = dlsym(RTLD_NEXT, "glfs_h_stat");
    look_up = dlsym(RTLD_NEXT, "glfs_h_getattrs");
    open_handle = dlsym(RTLD_NEXT, "glfs_h_open");
    get_file_xattr = dlsym(RTLD_NEXT, "glfs_fgetxattr");
    close_file = dlsym(RTLD_NEXT, "glfs_close");
    next_set_owner = dlsym(RTLD_NEXT, "glfs_fd_set_lkowner");
    next_start_io = dlsym(RTLD_NEXT, "fsal_start_io");
    set_option = dlsym(RTLD_NEXT, "glfs_set_xlator_option");
}

// In Ganesha 6.5, handle_release (FSAL_GLUSTER/handle.c) calls fsal_obj_handle_fini, which clears obj_ops, and then
// close_fsal_fd, which calls through obj_ops. The server therefore crashes whenever a regular file leaves its cache
// (https://github.com/nfs-ganesha/nfs-ganesha/issues/1107). Other versions free the handle without reading the field.
void fsal_obj_handle_fini(struct fsal_obj_handle *handle, bool is_listed) {
    void *operations = handle->obj_ops;
    next_fini(handle, is_listed);
    handle->obj_ops = operations;
}

// write-behind reports a failed write only on that write's descriptor, and glusterfs_commit2 can sync another.
// A client's fsync would then succeed for data that a full brick has rejected.
int glfs_init(void *volume) {
    return set_option(volume, "*-write-behind", "pass-through", "true") ? -1 : next_init(volume);
}

// glusterfs_create_my_fd passes no flags, for which a brick substitutes these (posix-entry-ops.c, posix_create). After a
// reconnection, the client would reopen the file with 0, which is O_RDONLY, and that brick would reject every write.
void *glfs_h_creat_open(void *volume, void *parent, const char *name, int flags, mode_t mode, void *status, void *file) {
    return next_create(volume, parent, name, flags ?: O_CREAT | O_RDWR | O_EXCL, mode, status, file);
}

// Call this after a failure. Returns true if the file has only migrated, and DHT now knows its new bricks.
//
// DHT does not follow a migrated file for getxattr and readlink, or for stat unless it is a regular file
// (dht-inode-read.c). Ganesha would report the error as a stale handle.
static bool follow(void *volume, void *handle) {
    int error = errno;
    if (error != ENOENT && error != ESTALE) return false;
    // The lookup can return 0 without having found the file (glfs-handleops.c, pub_glfs_h_getattrs).
    struct stat status = {0};
    bool exists = look_up(volume, handle, &status) == 0 && status.st_mode;
    // The file may be on a set that is down. The client must then wait.
    if (!exists && errno == ENOTCONN) return false;
    // If another thread writes to the file, md-cache can answer that lookup. An open always reaches DHT (dht_open_cbk).
    void *file = exists && S_ISREG(status.st_mode) ? open_handle(volume, handle, O_RDONLY) : NULL;
    if (file) {
        // Without an owner, close would release the locks of the last owner that this thread has served.
        next_set_owner(file, "gd2", 3);
        // open-behind defers the open until a call needs it.
        get_file_xattr(file, "trusted.gd2.none", NULL, 0);
        close_file(file);
    }
    errno = error;
    return exists;
}

int glfs_h_stat(void *volume, void *handle, struct stat *status) {
    int result = next_stat(volume, handle, status);
    return result < 0 && follow(volume, handle) ? next_stat(volume, handle, status) : result;
}

// If a reply has no ACL, this call fails without an errno (glfs-handleops.c, pub_glfs_h_acl_get). Ganesha would then
// reject the client's request as invalid (gluster_internal.c, gluster2fsal_error).
void *glfs_h_acl_get(void *volume, void *handle, int type) {
    void *acl = next_get_acl(volume, handle, type);
    if (!acl && (!errno || follow(volume, handle))) acl = next_get_acl(volume, handle, type);
    // The client must wait. A directory need not have a default ACL.
    if (!acl && !errno && type == ACL_TYPE_ACCESS) errno = ENOTCONN;
    return acl;
}

int glfs_h_getxattrs(void *volume, void *handle, const char *name, void *value, size_t size) {
    int length = next_get_xattr(volume, handle, name, value, size);
    return length < 0 && follow(volume, handle) ? next_get_xattr(volume, handle, name, value, size) : length;
}

int glfs_h_readlink(void *volume, void *handle, char *target, size_t size) {
    int length = next_read_link(volume, handle, target, size);
    return length < 0 && follow(volume, handle) ? next_read_link(volume, handle, target, size) : length;
}

// glusterfs_lock_op2 calls this before it locks or unlocks, and takes the result for an errno.
int glfs_fd_set_lkowner(void *file, void *owner, int length) {
    gd2_is_locking = true;
    return next_set_owner(file, owner, length) ? errno ?: EINVAL : 0;
}

// Ganesha 6 can open a file here for a lock, and takes a delay for a conflict with another open (FSAL/commonlib.c).
struct status fsal_start_io(void *result, void *handle, void *global, void *temporary, void *state, int flags,
                            bool is_for_locks, void *is_reused, bool bypasses, void *share) {
    gd2_is_locking = true;
    struct status status =
        next_start_io(result, handle, global, temporary, state, flags, is_for_locks, is_reused, bypasses, share);
    gd2_is_locking = false;
    return status;
}
