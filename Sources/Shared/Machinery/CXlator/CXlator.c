#define _GNU_SOURCE
#include "CXlator.h"

#include <dlfcn.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <unistd.h>

_Static_assert(sizeof(void *) != 8 || sizeof(gd2_xlator_option) == 1152, "options.h's layout");

// GlusterFS xlator.h, `xlator_api_t`, as far as it is needed. Its functions are never called.
typedef struct {
    uint32_t op_versions[4], flags, xlator_id;
    const char *identifier;
    const gd2_xlator_option *options;
} xlator_api;

// Version 11 dropped two fields of `xlator_api_t`, and moved `validate` in `volume_option_t`.
typedef struct {
    uint32_t op_versions[4];
    const char *identifier;
    const void *options;
} packed_api;

typedef struct {
    const char *keys[4];
    int32_t type, check;
    double minimum, maximum;
    const char *values[64];
    const char *default_value, *description;
    uint32_t op_versions[4], deprecated[4], flags;
    const char *tags[64];
    const char *set_key;
    int32_t level, category;
} packed_option;

int gd2_xlator_open(const char *path, bool is_packed, const void **options, char *error,
                    size_t error_bytes) {
    *options = NULL;
    void *library = dlopen(path, RTLD_LAZY | RTLD_LOCAL);
    if (!library) {
        const char *why = dlerror();
        snprintf(error, error_bytes, "%s", why ? why : "dlopen");
        return -1;
    }
    const void *api = dlsym(library, "xlator_api");
    if (!api) *options = dlsym(library, "options");
    else if (is_packed) *options = ((const packed_api *)api)->options;
    else *options = ((const xlator_api *)api)->options;
    return *options ? 0 : 1;
}

bool gd2_xlator_option_at(const void *options, bool is_packed, int index, gd2_xlator_option *option) {
    if (!is_packed) {
        const gd2_xlator_option *from = (const gd2_xlator_option *)options + index;
        if (from->keys[0]) *option = *from;
        return from->keys[0];
    }
    const packed_option *from = (const packed_option *)options + index;
    if (!from->keys[0]) return false;
    *option = (gd2_xlator_option){
        .type = from->type, .check = from->check, .minimum = from->minimum,
        .maximum = from->maximum, .default_value = from->default_value,
        .description = from->description, .flags = from->flags, .level = from->level};
    memcpy(option->keys, from->keys, sizeof from->keys);
    memcpy(option->values, from->values, sizeof from->values);
    memcpy(option->op_versions, from->op_versions, sizeof from->op_versions);
    memcpy(option->deprecated, from->deprecated, sizeof from->deprecated);
    return true;
}

const char *gd2_xlator_key(const gd2_xlator_option *option, int index) {
    return index < 4 ? option->keys[index] : NULL;
}

const char *gd2_xlator_value(const gd2_xlator_option *option, int index) {
    return index < 64 ? option->values[index] : NULL;
}

static void limit(__rlimit_resource_t resource, rlim_t value) {
    struct rlimit both = {value, value};
    setrlimit(resource, &both);
}

pid_t gd2_xlator_fork(unsigned cpu_seconds, uint64_t memory_bytes) {
    pid_t parent = getpid();
    pid_t child = fork();
    if (child != 0) return child;
    prctl(PR_SET_PDEATHSIG, SIGKILL, 0, 0, 0);
    if (getppid() != parent) _exit(1);
    prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
    signal(SIGXFSZ, SIG_IGN);
    limit(RLIMIT_CORE, 0);
    limit(RLIMIT_FSIZE, 0);
    limit(RLIMIT_NPROC, 0);
    limit(RLIMIT_CPU, cpu_seconds);
    limit(RLIMIT_AS, memory_bytes);
    return 0;
}

int gd2_xlator_pipe(int ends[2], int reader_waits) {
    if (pipe2(ends, O_CLOEXEC) != 0) return -1;
    return reader_waits ? 0 : fcntl(ends[0], F_SETFL, O_NONBLOCK);
}
