// Lets a full heal run to its end, and tells gd2-brickd whether it did (docs/internals/replicas.md, "Full heals").
//
// GlusterFS ends a crawl at the first file or directory that a client has just deleted (syncop-utils.c, syncop_ftw), and
// still logs "finished full sweep" (afr_shd_full_healer, ec_shd_full_healer). It also crawls on past a brick that is offline.
//
// The mark of a brick is the file named by GD2_FULL_HEALS and the brick's index. It holds a delay in seconds, and then the
// indices of the brick's set. A crawl locks the mark, and empties it if the set was connected from start to end.
// If it could not read or create a file, it appends "failed" instead.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <limits.h>
#include <pthread.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "guard.h"

// GF_EVENT_CHILD_UP and GF_EVENT_CHILD_DOWN.
#define CONNECTED 5
#define DISCONNECTED 6
#define SET_MAX 256
#define ATTEMPTS 3

IMPORTED void *dict_new(void);
IMPORTED void dict_unref(void *);
IMPORTED int dict_set_int32(void *, const char *key, int32_t);
// The setters for GFIDs differ between 10.3 and 11.1.
IMPORTED int dict_set_dynptr(void *, const char *key, void *value, size_t);
IMPORTED void *__gf_malloc(size_t, uint32_t type, const char *type_name);
IMPORTED int gf_asprintf(char **, const char *format, ...);
IMPORTED void __gf_free(void *);

typedef int (*visitor)(struct xlator *, void *, void *, void *);

struct connection {
    int index;
    // In nanoseconds. NEVER while the brick is disconnected.
    _Atomic long long since;
    // When a heal last failed on the brick without leaving a pending entry.
    _Atomic long long refused;
    struct connection *next;
};
#define NEVER LLONG_MAX
#define SECOND 1000000000LL

// Each crawl has its own thread.
static __thread struct crawl {
    visitor visit;
    bool is_healing, has_failed;
    // The entry that is being healed, and its directory.
    const struct entry *entry;
    const struct place *parent;
    long long start;
    int count;
    struct connection *set[SET_MAX];
    // The directories whose entries have been healed. Half of a random GFID is enough to tell them apart.
    uint64_t *seen;
    size_t seen_count, seen_capacity;
} *crawl;

static int (*next_notify)(struct xlator *, int, void *, ...);
static int (*next_walk)(struct xlator *, void *, int, void *, visitor);
static int (*next_list)(struct xlator *, void *, size_t, off_t, void *, void *, void *);
static int (*next_lookup)(void *, unsigned char *, int, void *, unsigned char *, void *, void *, void *, void *);

__attribute__((constructor)) static void load(void) {
    next_notify = dlsym(RTLD_NEXT, "default_notify");
    next_walk = dlsym(RTLD_NEXT, "syncop_ftw");
    next_list = dlsym(RTLD_NEXT, "syncop_readdirp");
    next_lookup = dlsym(RTLD_NEXT, "cluster_lookup");
}

static long long now(void) {
    struct timespec time;
    clock_gettime(CLOCK_MONOTONIC, &time);
    return time.tv_sec * SECOND + time.tv_nsec;
}

int index_of(const struct xlator *xlator) {
    const char *dash = strrchr(xlator->name, '-');
    if (strcmp(xlator->type, "protocol/client") || !dash || dash - xlator->name < 7 || strncmp(dash - 7, "-client", 7)) return -1;
    return atoi(dash + 1);
}

static struct connection *connection_to(int index) {
    static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
    static struct connection *all;
    pthread_mutex_lock(&lock);
    struct connection *found = all;
    while (found && found->index != index) found = found->next;
    if (!found) {
        if (!(found = malloc(sizeof *found))) abort();
        *found = (struct connection){index, NEVER, 0, all};
        all = found;
    }
    pthread_mutex_unlock(&lock);
    return found;
}

// A client xlator passes its events to its parent through this function (client.c, client_notify_dispatch).
int default_notify(struct xlator *xlator, int event, void *data, ...) {
    int index = event == CONNECTED || event == DISCONNECTED ? index_of(xlator) : -1;
    // Clients can write past this brick from now on, so what glfsheal has found so far is outdated.
    if (index >= 0 && event == DISCONNECTED && connection_to(index)->since != NEVER && getenv("GD2_EXIT_AT_OUTAGE")) {
        dprintf(STDERR_FILENO, "%s has disconnected\n", xlator->name);
        _exit(1);
    }
    if (index >= 0 && event == DISCONNECTED) connection_to(index)->since = NEVER;
    if (index >= 0 && event == CONNECTED && connection_to(index)->since == NEVER) connection_to(index)->since = now();
    return next_notify(xlator, event, data);
}

void fail_crawls(const struct xlator *brick) { connection_to(index_of(brick))->refused = now(); }

// EC discards these errors, and leaves no pending entry (ec-heal.c, ec_create_name). Its heals run in other threads.
#define WATCH(name, parameters, arguments)                                                                                     \
    int name(struct xlator **bricks, unsigned char *on, int count, void *replies, unsigned char *done, LIST parameters) {      \
        __typeof__(name) *next = dlsym(RTLD_NEXT, #name);                                                                      \
        int result = next(bricks, on, count, replies, done, LIST arguments);                                                   \
        for (int i = 0; i < count; i++)                                                                                        \
            if (on[i] && !done[i]) fail_crawls(bricks[i]);                                                                     \
        return result;                                                                                                         \
    }
#define LIST(...) __VA_ARGS__
WATCH(cluster_mkdir, (void *frame, void *set, void *place, mode_t mode, mode_t mask, void *extra), (frame, set, place, mode, mask, extra))
WATCH(cluster_mknod, (void *frame, void *set, void *place, mode_t mode, dev_t device, mode_t mask, void *extra),
      (frame, set, place, mode, device, mask, extra))
WATCH(cluster_symlink, (void *frame, void *set, void *target, void *place, mode_t mask, void *extra), (frame, set, target, place, mask, extra))

// Counts the lookups of EC's heals that have failed on some brick.
static _Atomic unsigned misses;
static __thread struct answer {
    void *frame;
    unsigned char *done;
} last_lookup;

int cluster_lookup(void *bricks, unsigned char *on, int count, void *replies, unsigned char *done, void *frame, void *set, void *place,
                   void *extra) {
    int result = next_lookup(bricks, on, count, replies, done, frame, set, place, extra);
    if (memcmp(on, done, count)) misses++;
    last_lookup = (struct answer){frame, done};
    return result;
}

// EC links a symbolic link whose GFID the brick still has, and takes the result of the lookup before it for that of the link
// (ec_create_name). A brick refuses the link if the file has had that name before (posix_link, gfid2path). A heal's mknod
// makes the same link without that check (posix_mknod). If it fails too, correcting the result keeps the directory pending.
int cluster_link(struct xlator **bricks, unsigned char *on, int count, void *replies, unsigned char *done, void *frame, void *set,
                 struct place *target, void *place, void *extra) {
    (void)extra;
    // The heal can resume in another thread after the call.
    struct answer lookup = last_lookup;
    void *request = dict_new();
    int result = 0;
    memset(done, 0, count);
    void *gfid = request ? __gf_malloc(sizeof target->gfid, 0, "gd2") : NULL;
    if (gfid && !dict_set_dynptr(request, "gfid-req", memcpy(gfid, target->gfid, sizeof target->gfid), sizeof target->gfid) &&
        !dict_set_int32(request, "glusterfs-internal-fop", 1))
        result = cluster_mknod(bricks, on, count, replies, done, frame, set, place, S_IFLNK | 0777, 0, 0, request);
    if (request) dict_unref(request);
    for (int i = 0; i < count; i++) {
        if (!on[i] || done[i]) continue;
        fail_crawls(bricks[i]);
        if (lookup.frame == frame) lookup.done[i] = 0;
    }
    return result;
}

// Returns the time since which the whole set has been connected.
static long long connected_since(void) {
    long long latest = 0;
    for (int i = 0; i < crawl->count; i++)
        if (crawl->set[i]->since > latest) latest = crawl->set[i]->since;
    return latest;
}

static bool is_interrupted(void) { return connected_since() > crawl->start; }

// Returns 0 for an error that concerns only one file or directory. EBUSY means that self-heal has been turned off.
static int skip(int result) {
    if (result >= 0 || result == -ENOTCONN || result == -EBUSY) return result;
    if (result != -ENOENT && result != -ESTALE) crawl->has_failed = true;
    return 0;
}

// EC heals the last name of this path (xlator.c, loc_copy), but a brick returns the same path for all hard links of a file.
int name_crawled_entry(char **path) {
    if (!crawl || !crawl->is_healing || !path) return 0;
    const char *slash = strrchr(*path, '/');
    if (slash && !strcmp(slash + 1, crawl->entry->name)) return 0;
    char *named;
    if (gf_asprintf(&named, "<gfid:%s>/%s", uuid_utoa(crawl->parent->gfid), crawl->entry->name) < 0) return -ENOMEM;
    __gf_free(*path);
    *path = named;
    return 0;
}

// A heal silently skips a file if a directory above it is renamed at that moment. AFR gives no sign of that.
static int visit(struct xlator *brick, void *entry, void *parent, void *healer) {
    crawl->entry = entry;
    crawl->parent = parent;
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
        if (is_interrupted()) return -ENOTCONN;
        unsigned before = misses;
        crawl->is_healing = true;
        int result = crawl->visit(brick, entry, parent, healer);
        crawl->is_healing = false;
        if (skip(result)) return result;
        bool is_certain = result == 0 && misses == before && !strcmp(brick->parents->xlator->type, "cluster/disperse");
        if (is_certain || !is_incomplete(brick, parent, entry)) return 0;
    }
    crawl->has_failed = true;
    return 0;
}

static int visit_and_record(struct xlator *brick, void *entry, void *parent, void *healer) {
    // The root has an empty GFID here.
    uint64_t directory = ((struct place *)parent)->gfid[1];
    if (crawl->seen_count == crawl->seen_capacity) {
        uint64_t *grown = reallocarray(crawl->seen, 2 * crawl->seen_capacity + 1, sizeof *grown);
        if (!grown) return -ENOMEM;
        crawl->seen = grown;
        crawl->seen_capacity = 2 * crawl->seen_capacity + 1;
    }
    if (crawl->seen_count == 0 || crawl->seen[crawl->seen_count - 1] != directory) crawl->seen[crawl->seen_count++] = directory;
    return visit(brick, entry, parent, healer);
}

static int compare(const void *left, const void *right) {
    uint64_t a = *(const uint64_t *)left, b = *(const uint64_t *)right;
    return (a > b) - (a < b);
}

static int visit_unseen(struct xlator *brick, void *entry, void *parent, void *healer) {
    if (!bsearch(&((struct place *)parent)->gfid[1], crawl->seen, crawl->seen_count, sizeof *crawl->seen, compare))
        return visit(brick, entry, parent, healer);
    return is_interrupted() ? -ENOTCONN : 0;
}

// A walk misses a directory that a client moves into a part that it has passed. The second walk heals only such directories.
static int walk_twice(struct xlator *brick, void *root, int pid, void *healer) {
    int result = next_walk(brick, root, pid, healer, visit_and_record);
    if (result == 0 && crawl->seen_count > 0) {
        qsort(crawl->seen, crawl->seen_count, sizeof *crawl->seen, compare);
        result = next_walk(brick, root, pid, healer, visit_unseen);
    }
    free(crawl->seen);
    return result;
}

// Locks the brick's mark, and reads its set. Returns NULL if the brick has none.
static FILE *take_mark(int index, int *delay) {
    const char *prefix = getenv("GD2_FULL_HEALS");
    char path[PATH_MAX];
    if (!prefix || snprintf(path, sizeof path, "%s%d", prefix, index) >= (int)sizeof path) return NULL;
    FILE *mark = fopen(path, "r+e");
    if (!mark) return NULL;
    if (flock(fileno(mark), LOCK_EX) == 0 && fscanf(mark, "%d", delay) == 1)
        while (crawl->count < SET_MAX && fscanf(mark, "%d", &index) == 1) crawl->set[crawl->count++] = connection_to(index);
    if (crawl->count > 0) return mark;
    fclose(mark);
    return NULL;
}

// Waits until the set has been connected for the delay. Returns false if gd2-brickd replaces or removes the mark first.
static bool wait_for_set(FILE *mark, int delay) {
    struct stat status;
    while ((crawl->start = connected_since()) > now() - delay * SECOND) {
        if (fstat(fileno(mark), &status) || status.st_nlink == 0) return false;
        sleep(1);
    }
    return true;
}

// Makes a deleted or unreadable directory look empty to a crawl, but not to the heal of a directory.
int syncop_readdirp(struct xlator *brick, void *directory, size_t size, off_t offset, void *entries, void *in, void *out) {
    int result = next_list(brick, directory, size, offset, entries, in, out);
    return crawl && !crawl->is_healing ? skip(result) : result;
}

static int stop(struct xlator *brick, void *entry, void *parent, void *healer) {
    (void)brick, (void)entry, (void)parent, (void)healer;
    return 1;
}

// Its frame is large, and must stay out of the recursion.
__attribute__((noinline)) static int walk_brick(struct xlator *brick, void *root, int pid, void *healer, visitor heal) {
    struct crawl own = {.visit = heal};
    crawl = &own;
    int delay = 0;
    FILE *mark = take_mark(index_of(brick), &delay);
    own.start = connected_since();
    bool is_wanted = delay == 0 || wait_for_set(mark, delay);
    long long began = now();
    int result = !is_wanted ? -EBUSY : mark ? walk_twice(brick, root, pid, healer) : next_walk(brick, root, pid, healer, visit);
    // A crawl that has started without a brick heals the others, but does not count.
    bool counts = mark && is_wanted && own.start != NEVER && !is_interrupted();
    crawl = NULL;
    if (counts) {
        for (int i = 0; i < own.count; i++) own.has_failed |= own.set[i]->refused > began;
        // If the root is gone too, the directories have disappeared with their disk.
        if (result || own.has_failed || next_walk(brick, root, pid, healer, stop) < 0) fputs(" failed", mark);
        else if (ftruncate(fileno(mark), 0)) result = -errno;
    }
    if (mark) fclose(mark);
    return result;
}

// The healers call this function for the brick's root. The compiler decides whether its recursive calls also arrive here.
int syncop_ftw(struct xlator *brick, void *directory, int pid, void *healer, visitor heal) {
    return (crawl ? next_walk : walk_brick)(brick, directory, pid, healer, heal);
}
