// Helpers for what Swift cannot do directly: walk the option array of a GlusterFS xlator, fork, and
// call GNU extensions.
#pragma once
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

/// GlusterFS options.h, `volume_option_t`, up to version 10. An array of them ends with one whose
/// first key is NULL.
typedef struct {
    const char *keys[4];
    int32_t type;
    double minimum, maximum;
    const char *values[64];
    const char *default_value, *description;
    int32_t check;
    uint32_t op_versions[4], deprecated[4], flags;
    const char *tags[64];
    const char *set_key;
    int32_t level, category;
} gd2_xlator_option;

/// Loads `path`, which runs its constructors, and finds its options in `xlator_api` or, in older
/// xlators and in transports, in `options`. 0; 1 when it has neither, and nothing to list; -1 when
/// it cannot be loaded, with the reason in `error`. `is_packed` selects the layouts of version 11.
int gd2_xlator_open(const char *path, bool is_packed, const void **options, char *error,
                    size_t error_bytes);
/// Copies the option at `index`. Returns false at the terminator; `index` must not go past it.
bool gd2_xlator_option_at(const void *options, bool is_packed, int index, gd2_xlator_option *option);
/// A string of one of the arrays, NULL past the last one.
const char *gd2_xlator_key(const gd2_xlator_option *option, int index);
const char *gd2_xlator_value(const gd2_xlator_option *option, int index);

/// fork(2) with a restricted child: it dies with its parent, cannot gain privileges, write files or
/// start processes (unless it is root), and has CPU time and memory limits.
pid_t gd2_xlator_fork(unsigned cpu_seconds, uint64_t memory_bytes);

/// pipe2(2), close-on-exec. The read end is non-blocking unless `reader_waits` is set.
int gd2_xlator_pipe(int ends[2], int reader_waits);
