// Keeps Ganesha on the newest volfile. This is a part of the library in wrapper.c.
//
// libgfapi switches to whichever graph has connected last (glfs-primary.c, graph_setup, in 10.3 and 11.1). A graph that
// waits for a dead brick can connect after its successor. The client would then keep using bricks that were replaced,
// and miss those that were added. FUSE clients discard such a graph (fuse-bridge.c, fuse_graph_setup).
#define _GNU_SOURCE
#include <dlfcn.h>
#include <pthread.h>
#include <stdbool.h>
#include <stdlib.h>

// glusterfs-fops.h.
enum { CHILD_UP = 5, GRAPH_NEW = 12, PARENT_DOWN = 17 };

// Newest first. libgfapi also keeps every graph until its volume is closed.
static struct graph {
    void *client, *address;
    bool has_connected;
    struct graph *older;
} *graphs;
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;

static int (*next_notify)(void *, int, void *, ...);
static void **(*current_xlator)(void);

__attribute__((constructor)) static void load(void) {
    next_notify = dlsym(RTLD_NEXT, "xlator_notify");
    current_xlator = dlsym(RTLD_NEXT, "__glusterfs_this_location");
}

static void add(void *client, void *address) {
    struct graph *graph = malloc(sizeof *graph);
    if (!graph) return;
    pthread_mutex_lock(&lock);
    *graph = (struct graph){.client = client, .address = address, .older = graphs};
    graphs = graph;
    pthread_mutex_unlock(&lock);
}

// Returns true if a newer graph of the client has connected before this one.
static bool record_connection(void *client, void *address, bool *is_first) {
    bool is_outdated = false;
    pthread_mutex_lock(&lock);
    struct graph *graph = graphs;
    for (; graph && (graph->client != client || graph->address != address); graph = graph->older)
        is_outdated |= graph->client == client && graph->has_connected;
    if (graph) {
        *is_first = !graph->has_connected;
        graph->has_connected = true;
    }
    pthread_mutex_unlock(&lock);
    return graph && is_outdated;
}

// For the client's root xlator, `data` is a graph, and the caller is that graph's top xlator (defaults-tmpl.c).
int xlator_notify(void *xlator, int event, void *data, ...) {
    bool is_first = false;
    if (event == GRAPH_NEW) add(xlator, data);
    if (event != CHILD_UP || !record_connection(xlator, data, &is_first)) return next_notify(xlator, event, data);
    // libgfapi itself disconnects the graphs that it has seen.
    void *top = *current_xlator();
    return is_first ? next_notify(top, PARENT_DOWN, top) : 0;
}
