// gd2 preloads this library into the GlusterFS clients of gateways and volume plugins.
//
// When a client switches to a new volfile, one thread frees the TLS state of the old connections while another can
// still read from them (socket.c, ssl_teardown_connection and ssl_do, in 10.3 and 11.1). The client would crash, and
// cut off everything that uses its mount. This library frees that state later.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <pthread.h>
#include <stdlib.h>
#include <sys/queue.h>
#include <time.h>

#define KEEP_SECONDS 30
#define SSL_ERROR_NONE 0
#define SSL_ERROR_SSL 1

struct retired {
    void *connection;
    time_t since;
    STAILQ_ENTRY(retired) next;
};
static STAILQ_HEAD(, retired) queue = STAILQ_HEAD_INITIALIZER(queue);
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;

static void (*next_free)(void *);
static int (*next_read)(void *, void *, int);
static int (*next_connect)(void *);
static int (*next_get_error)(const void *, int);

__attribute__((constructor)) static void load(void) {
    next_free = dlsym(RTLD_NEXT, "SSL_free");
    next_read = dlsym(RTLD_NEXT, "SSL_read");
    next_connect = dlsym(RTLD_NEXT, "SSL_connect");
    next_get_error = dlsym(RTLD_NEXT, "SSL_get_error");
}

// Also frees those that have waited long enough. A connection keeps its SSL_CTX alive, and does not own its socket.
void SSL_free(void *connection) {
    if (!connection) return;
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    pthread_mutex_lock(&lock);
    struct retired *entry;
    while ((entry = STAILQ_FIRST(&queue)) && now.tv_sec - entry->since >= KEEP_SECONDS) {
        STAILQ_REMOVE_HEAD(&queue, next);
        next_free(entry->connection);
        free(entry);
    }
    if ((entry = malloc(sizeof *entry))) {
        *entry = (struct retired){.connection = connection, .since = now.tv_sec};
        STAILQ_INSERT_TAIL(&queue, entry, next);
    }
    pthread_mutex_unlock(&lock);
}

// This would free the ciphers. GlusterFS calls it only just before SSL_free.
int SSL_clear(void *connection) {
    (void)connection;
    return 1;
}

// The other thread can also find that the pointer is already null.
int SSL_read(void *connection, void *buffer, int size) { return connection ? next_read(connection, buffer, size) : -1; }

int SSL_connect(void *connection) { return connection ? next_connect(connection) : -1; }

int SSL_get_error(const void *connection, int result) {
    return connection ? next_get_error(connection, result) : result > 0 ? SSL_ERROR_NONE : SSL_ERROR_SSL;
}
