// gd2 preloads this library into the self-heal daemons.
//
// When AFR merges a directory without a source, as it does with the root of each new replica, it sets the directory's
// times from uninitialized memory (afr-self-heal-entry.c calls afr_selfheal_restore_time with source -1). After a restart,
// a brick admits only root to a directory whose ctime is 0 (posix-acl.c, posix_acl_ctx_update). A time in the far future
// can stop later changes from advancing it (posix-metadata.c, posix_set_mdata_xattr).
//
// The attributes of a real source have the GFID of the file that is healed. This library sends other times as unset.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <stdint.h>
#include <string.h>

#define XDR_ENCODE 0
// GF_SET_ATTR_ATIME, GF_SET_ATTR_MTIME and GF_SET_ATTR_CTIME (xlator.h). Only heals set exactly these.
#define ALL_TIMES 0x70

// gfx_iattx and the start of gfx_setattr_req in the 4.x protocol (glusterfs4-xdr.x), as rpcgen lays them out.
struct attributes {
    char gfid[16];
    uint64_t numbers[8];
    int64_t times[4];
    uint32_t nanoseconds[4], links, owner, group, block_size, mode;
};
struct request {
    char gfid[16];
    struct attributes attributes;
    int valid;
};

static int (*next_code)(int *, struct request *);

__attribute__((constructor)) static void load(void) { next_code = dlsym(RTLD_NEXT, "xdr_gfx_setattr_req"); }

// The first member of an XDR stream is its direction.
int xdr_gfx_setattr_req(int *stream, struct request *request) {
    if (*stream == XDR_ENCODE && request->valid == ALL_TIMES && memcmp(request->gfid, request->attributes.gfid, sizeof request->gfid))
        request->valid = 0;
    return next_code(stream, request);
}
