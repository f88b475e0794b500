// Checks that a file is really gone before a heal acts on that (docs/internals/replicas.md, "Files that seem deleted").
//
// A brick resolves names and directories by their paths (posix-handle.h, MAKE_ENTRY_HANDLE), so it can return ENOENT for
// a file that exists while a client renames a directory above it. It always does for a path over PATH_MAX (inode.c,
// __inode_path).
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <stdbool.h>
#include <string.h>

#include "guard.h"

// GF_CLIENT_PID_SELF_HEALD and GF_LOG_WARNING.
#define HEALER -6
#define WARNING 5

IMPORTED struct inode *inode_new(void *table);
IMPORTED struct inode *inode_unref(struct inode *);
IMPORTED int syncop_lookup(struct xlator *, struct place *, struct status *, struct status *parent, void *in, void *out);
IMPORTED int syncop_dir_scan(struct xlator *, struct place *, int pid, const void *data,
                             int (*)(struct xlator *, struct entry *, struct place *, const void *));
IMPORTED int _gf_log(const char *domain, const char *file, const char *function, int line, int level, const char *format, ...);
#define WARN(xlator, ...) _gf_log((xlator)->name, "gd2", __func__, __LINE__, WARNING, __VA_ARGS__)

static bool is_gone(int result) { return result == -ENOENT || result == -ESTALE; }

static int look_up(struct xlator *brick, void *table, struct place place, struct status *status) {
    if (!(place.inode = inode_new(table))) return -ENOMEM;
    int result = syncop_lookup(brick, &place, status, NULL, NULL, NULL);
    inode_unref(place.inode);
    return result;
}

// Except for a directory, this lookup uses a hard link, which no rename affects (posix-inode-handle.h, MAKE_INODE_HANDLE).
static int look_up_gfid(struct xlator *brick, void *table, const void *gfid) {
    struct place place = {0};
    struct status status;
    memcpy(place.gfid, gfid, sizeof place.gfid);
    return look_up(brick, table, place, &status);
}

// The GFID of a file with hard links does not prove that a brick has this name for it.
static int look_up_entry(struct xlator *brick, const struct place *parent, const struct entry *entry) {
    int result = look_up_gfid(brick, parent->inode->table, entry->status.gfid);
    if (result || entry->status.type == DIRECTORY || entry->status.links < 2) return result;
    struct status status;
    return look_up(brick, parent->inode->table, (struct place){.name = entry->name, .parent = parent->inode}, &status);
}

bool is_incomplete(struct xlator *brick, const struct place *parent, const struct entry *entry) {
    const uint64_t *gfid = entry->status.gfid;
    if (!gfid[0] && !gfid[1]) return false;
    for (struct link *other = brick->parents->xlator->children; other; other = other->next) {
        if (other->xlator == brick || index_of(other->xlator) < 0) continue;
        if (!is_gone(look_up_entry(other->xlator, parent, entry))) continue;
        if (look_up_entry(brick, parent, entry)) return false;
        WARN(other->xlator, "%s (GFID %s) is still missing on this brick", entry->name, uuid_utoa(gfid));
        return true;
    }
    return false;
}

static int has_name(struct xlator *brick, struct entry *entry, struct place *directory, const void *name) {
    (void)brick, (void)directory;
    return strcmp(entry->name, name) == 0;
}

// Returns 1 if the brick certainly does not have the file under this name, and -1 if the brick is offline.
static int lacks(struct xlator *brick, const struct place *name, const struct status *file) {
    struct status other;
    int result = look_up(brick, name->parent->table, *name, &other);
    if (result == 0) return memcmp(other.gfid, file->gfid, sizeof other.gfid) != 0;
    if (!is_gone(result)) return result == -ENOTCONN ? -1 : 0;
    if (file->type != DIRECTORY && is_gone(look_up_gfid(brick, name->parent->table, file->gfid))) return 1;
    // A listing reads an open descriptor, and the heal holds the directory's lock (ec-heal.c, ec_heal_name).
    struct place directory = {.inode = name->parent, .gfid = {name->parent_gfid[0], name->parent_gfid[1]}};
    return syncop_dir_scan(brick, &directory, HEALER, name->name, has_name) == 0;
}

// Whether all connected bricks other than the `holders` lack the name.
static bool is_stale(struct xlator **bricks, const unsigned char *holders, int count, const struct place *name) {
    struct status file;
    const unsigned char *first = memchr(holders, 1, count);
    if (!first || look_up(bricks[first - holders], name->parent->table, *name, &file)) return false;
    bool is_confirmed = false;
    for (int i = 0; i < count; i++) {
        if (holders[i]) continue;
        int answer = lacks(bricks[i], name, &file);
        if (answer == 0) return false;
        is_confirmed |= answer > 0;
    }
    return is_confirmed;
}

// EC deletes a name, with everything below it, if too many bricks seem to lack it (ec-heal.c, ec_delete_stale_name).
// Nothing else calls these functions. After a failure, the directory stays pending.
#define CONFIRM(function)                                                                                                      \
    int function(struct xlator **bricks, unsigned char *on, int count, void *replies, unsigned char *done, void *frame,        \
                 struct xlator *set, struct place *name, int flags, void *extra) {                                             \
        __typeof__(function) *next = dlsym(RTLD_NEXT, #function);                                                              \
        if (is_stale(bricks, on, count, name)) return next(bricks, on, count, replies, done, frame, set, name, flags, extra);  \
        WARN(set, "not deleting <gfid:%s>/%s, because other bricks may have it", uuid_utoa(name->parent_gfid), name->name);    \
        fail_crawls(bricks[0]);                                                                                                \
        memset(done, 0, count);                                                                                                \
        return 0;                                                                                                              \
    }
CONFIRM(cluster_unlink)
CONFIRM(cluster_rmdir)

// After ENOENT or ESTALE, the healers and glfsheal skip the file and purge it from the index. They keep it after other errors.
int syncop_gfid_to_path(void *table, struct xlator *brick, unsigned char *gfid, char **path) {
    __typeof__(syncop_gfid_to_path) *next = dlsym(RTLD_NEXT, "syncop_gfid_to_path");
    int result = next(table, brick, gfid, path);
    if (is_gone(result)) {
        if (look_up_gfid(brick, table, gfid)) return result;
        result = next(table, brick, gfid, path);
    }
    if (!is_gone(result)) return result ? result : name_crawled_entry(path);
    WARN(brick, "cannot heal <gfid:%s>: its path is longer than 4,096 bytes, or is changing", uuid_utoa(gfid));
    fail_crawls(brick);
    return -ENAMETOOLONG;
}
