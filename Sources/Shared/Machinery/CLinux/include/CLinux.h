// What Swift cannot call by itself: macros, variadic functions, headers that glibc's module lacks.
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
/// Receives a descriptor, close-on-exec. It, -2 at the end, or -1 with errno. After EMFILE the
/// message can be received again.
int gd2_receive_descriptor(int socket);
/// eventfd(2), close-on-exec and nonblocking. -1 with errno.
int gd2_eventfd(void);
/// Lets the kernel end the calling thread's sleeps that much late (prctl(2), PR_SET_TIMERSLACK).
/// Programs and threads that it starts inherit this.
void gd2_timer_slack(unsigned long nanoseconds);
/// pidfd_open(2).
int gd2_pidfd_open(pid_t pid);
/// pidfd_send_signal(2).
int gd2_pidfd_signal(int pidfd, int signal);
/// posix_spawn_file_actions_addclosefrom_np(3): the child keeps no descriptor from `first` on.
int gd2_spawn_close_from(posix_spawn_file_actions_t *actions, int first);
/// Gives the calling thread, and what it starts, mounts of its own (unshare(2), CLONE_NEWNS): nobody
/// else sees those that it makes, and they go with the last of these processes. 0, or -1 with errno.
int gd2_own_mounts(void);
/// Starts a program that the kernel kills when the calling thread ends (prctl(2), PR_SET_PDEATHSIG);
/// it has no descriptor but /dev/null. Its pid, or -1 with errno.
pid_t gd2_spawn_dying(const char *path, char *const arguments[]);
/// Opens a directory below `folder` for reading. Returns -1 with errno: ENOTDIR if a component of
/// `path` is a symbolic link, EXDEV if `path` is absolute or has a `..` component.
int gd2_open_folder_below(int folder, const char *path);
/// Makes an empty subvolume of btrfs (BTRFS_IOC_SUBVOL_CREATE). 0, or -1 with errno.
int gd2_btrfs_make(int folder, const char *name);
/// Makes a subvolume that is what `source` is now, with all writes before the call
/// (BTRFS_IOC_SNAP_CREATE_V2). It is on the disk when the call returns. 0, or -1 with errno.
int gd2_btrfs_copy(int source, int folder, const char *name);
/// Removes a subvolume with its files (BTRFS_IOC_SNAP_DESTROY). 0, or -1 with errno.
int gd2_btrfs_remove(int folder, const char *name);
/// Whether something is mounted there: 1 or 0 (statx(2), STATX_ATTR_MOUNT_ROOT; Linux 5.8). -1 with
/// errno, ENOTSUP where the kernel does not tell.
int gd2_is_mounted(const char *path);
/// The name of the interface that has an address, of 4 or 16 bytes. Without a netlink socket, which
/// units may forbid: by SIOCGIFCONF (netdevice(7)) and /proc/net/if_inet6. 0, or -1 with errno.
int gd2_interface_of(const unsigned char *address, int length, char name[16]);
