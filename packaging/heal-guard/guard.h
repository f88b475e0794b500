// The parts of GlusterFS's structures that the guard reads. They are the same in 10.3 and 11.1.
#include <stdbool.h>
#include <stdint.h>

// Imports are weak, because programs without libglusterfs inherit LD_PRELOAD.
#define IMPORTED __attribute__((weak))
IMPORTED char *uuid_utoa(const void *gfid);

// The start of xlator_t (xlator.h).
struct xlator {
    const char *name, *type;
    void *unused[3];
    struct link {
        struct xlator *xlator;
        struct link *next;
    } *parents, *children;
};

// The start of inode_t (inode.h).
struct inode {
    void *table;
};

// loc_t (xlator.h), with each GFID in two halves.
struct place {
    const char *path, *name;
    struct inode *inode, *parent;
    uint64_t gfid[2], parent_gfid[2];
};

// struct iatt (iatt.h).
struct status {
    uint64_t unused[5];
    uint32_t links, owner;
    uint64_t more[10], gfid[2];
    uint32_t type, mode;
};
#define DIRECTORY 2

// gf_dirent_t (gf-dirent.h).
struct entry {
    uint64_t unused[5];
    struct status status;
    void *attributes, *inode;
    char name[];
};

// Returns N for the xlator VOLUME-client-N, and otherwise -1, as for a thin arbiter.
__attribute__((visibility("hidden"))) int index_of(const struct xlator *);
// Makes the running crawls of the brick's set count as failed.
__attribute__((visibility("hidden"))) void fail_crawls(const struct xlator *brick);
// Whether the brick has the file, and another brick of its set does not.
__attribute__((visibility("hidden"))) bool is_incomplete(struct xlator *brick, const struct place *parent, const struct entry *);
// In a crawl, makes the path end in the name that is being healed.
__attribute__((visibility("hidden"))) int name_crawled_entry(char **path);
