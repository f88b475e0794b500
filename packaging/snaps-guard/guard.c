// gd2 preloads this library into the GlusterFS mounts of gateways.
//
// GlusterFS 11 gives `.snaps` a ctime of 0 (snapview-server-helpers.c, svs_iatt_fill). A mount with ACLs ignores such
// attributes (posix-acl.c, posix_acl_ctx_update), so only root could enter the directory, and Samba would list no
// previous versions. This library changes that ctime to 1.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <stdint.h>
#include <sys/stat.h>

#define XDR_DECODE 1

// gfx_iattx and gfx_common_2iatt_rsp of the 4.x protocol (glusterfs4-xdr.x), as rpcgen lays them out.
struct attributes {
    char gfid[16];
    uint64_t numbers[8];
    int64_t atime, mtime, ctime, btime;
    uint32_t nanoseconds[4], links, owner, group, block_size, mode;
};
struct response {
    int result, error;
    struct {
        unsigned size;
        int count;
        unsigned length;
        void *pairs;
    } xdata;
    struct attributes first, second;
};

static int (*next_code)(int *, struct response *);

__attribute__((constructor)) static void load(void) { next_code = dlsym(RTLD_NEXT, "xdr_gfx_common_2iatt_rsp"); }

// The first member of an XDR stream is its direction. In the response to a lookup, `first` describes the entry.
int xdr_gfx_common_2iatt_rsp(int *stream, struct response *response) {
    if (!next_code(stream, response)) return 0;
    struct attributes *entry = &response->first;
    if (*stream == XDR_DECODE && response->result == 0 && entry->mode == (S_IFDIR | 0755) && !entry->mtime && !entry->ctime)
        entry->ctime = 1;
    return 1;
}
