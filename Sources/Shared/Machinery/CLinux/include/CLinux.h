// Wrappers for what Swift cannot import: macros, variadic functions, headers not in glibc's module.
#pragma once
#include <linux/inet_diag.h>
#include <linux/netlink.h>
#include <linux/sock_diag.h>
#include <malloc.h>
#include <mntent.h>
#include <spawn.h>
#include <sys/statfs.h>
#include <sys/sysmacros.h>
#include <sys/types.h>
#include <sys/xattr.h>

/// Sends one byte with a descriptor (unix(7), SCM_RIGHTS). 0, or -1 with errno.
int gd2_send_descriptor(int socket, int descriptor);
/// Receives a descriptor, close-on-exec. Returns it, -2 at end of stream, or -1 with errno. After
/// EMFILE the message can be received again.
int gd2_receive_descriptor(int socket);
/// eventfd(2), close-on-exec and nonblocking. -1 with errno.
int gd2_eventfd(void);
/// Sets how late the kernel may wake the calling thread (prctl(2), PR_SET_TIMERSLACK).
/// Programs and threads that it starts inherit this.
void gd2_timer_slack(unsigned long nanoseconds);
/// pidfd_open(2).
int gd2_pidfd_open(pid_t pid);
/// pidfd_send_signal(2).
int gd2_pidfd_signal(int pidfd, int signal);
/// posix_spawn_file_actions_addclosefrom_np(3): the child keeps no descriptor from `first` on.
int gd2_spawn_close_from(posix_spawn_file_actions_t *actions, int first);
/// Moves the calling thread and its future children to a private mount namespace (unshare(2),
/// CLONE_NEWNS). Its mounts disappear when the last of them exits. 0, or -1 with errno.
int gd2_own_mounts(void);
/// Starts a program that the kernel kills when the calling thread exits (prctl(2),
/// PR_SET_PDEATHSIG). Its only descriptors are /dev/null. Returns its PID, or -1 with errno.
pid_t gd2_spawn_dying(const char *path, char *const arguments[]);
/// Opens a directory below `folder` for reading. Returns -1 with errno: ENOTDIR if a component of
/// `path` is a symbolic link, EXDEV if `path` is absolute or has a `..` component.
int gd2_open_directory_below(int folder, const char *path);
/// Creates an empty btrfs subvolume (BTRFS_IOC_SUBVOL_CREATE). 0, or -1 with errno.
int gd2_btrfs_make(int folder, const char *name);
/// Creates a snapshot of `source` that includes all writes before the call
/// (BTRFS_IOC_SNAP_CREATE_V2). It is on the disk when the call returns. 0, or -1 with errno.
int gd2_btrfs_copy(int source, int folder, const char *name);
/// Removes a subvolume with its files (BTRFS_IOC_SNAP_DESTROY). 0, or -1 with errno.
int gd2_btrfs_remove(int folder, const char *name);
/// Returns 1 if `path` is a mount point and 0 if not (statx(2), STATX_ATTR_MOUNT_ROOT; Linux 5.8),
/// or -1 with errno: ENOTSUP on older kernels.
int gd2_is_mounted(const char *path);
/// Writes one block to a temporary file in `directory`, and waits until it is on the disk. 0, or -1
/// with errno.
int gd2_test_write(const char *directory);
/// Finds the interface with a 4- or 16-byte address. Uses SIOCGIFCONF (netdevice(7)) and
/// /proc/net/if_inet6, because units may forbid netlink sockets. 0, or -1 with errno.
int gd2_interface_of(const unsigned char *address, int length, char name[16]);
