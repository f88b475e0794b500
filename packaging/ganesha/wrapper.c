// Ganesha loads this library as its Gluster back end. The real back end is a dependency of the library, so its calls
// resolve here first. LD_PRELOAD would have no effect, because Ganesha loads back ends with RTLD_DEEPBIND.
//
// In Ganesha 6.5, handle_release (FSAL_GLUSTER/handle.c) calls fsal_obj_handle_fini, which clears obj_ops, and then
// close_fsal_fd, which calls through obj_ops. The server therefore crashes whenever a regular file leaves its cache
// (https://github.com/nfs-ganesha/nfs-ganesha/issues/1107). Other versions free the handle without reading the field.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <stdbool.h>

// The start of the structure in include/fsal_api.h.
struct fsal_obj_handle {
    void *handles[2], *fs, *fsal, *obj_ops;
};

// Ganesha 4.3 neither passes nor reads the second argument.
static void (*original)(struct fsal_obj_handle *, bool);

__attribute__((constructor)) static void find_original(void) {
    original = dlsym(RTLD_NEXT, "fsal_obj_handle_fini");
}

void fsal_obj_handle_fini(struct fsal_obj_handle *handle, bool is_listed) {
    void *operations = handle->obj_ops;
    original(handle, is_listed);
    handle->obj_ops = operations;
}
