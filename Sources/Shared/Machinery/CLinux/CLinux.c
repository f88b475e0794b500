#define _GNU_SOURCE
#include "CLinux.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <linux/btrfs.h>
#include <net/if.h>
#include <netinet/in.h>
#include <sched.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/eventfd.h>
#include <sys/ioctl.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

int gd2_send_descriptor(int socket, int descriptor) {
    char control[CMSG_SPACE(sizeof(int))] = {0};
    char byte = 1;
    struct iovec data = {&byte, 1};
    struct msghdr message = {.msg_iov = &data, .msg_iovlen = 1, .msg_control = control,
                             .msg_controllen = sizeof control};
    struct cmsghdr *header = CMSG_FIRSTHDR(&message);
    header->cmsg_level = SOL_SOCKET;
    header->cmsg_type = SCM_RIGHTS;
    header->cmsg_len = CMSG_LEN(sizeof(int));
    memcpy(CMSG_DATA(header), &descriptor, sizeof(int));
    return sendmsg(socket, &message, MSG_NOSIGNAL) == 1 ? 0 : -1;
}

int gd2_receive_descriptor(int socket) {
    char control[CMSG_SPACE(sizeof(int) * 4)];
    char byte;
    struct iovec data = {&byte, 1};
    struct msghdr message = {.msg_iov = &data, .msg_iovlen = 1, .msg_control = control,
                             .msg_controllen = sizeof control};
    // Peek first (recvmsg(2)), or the message would be lost if no descriptor is free.
    ssize_t count = recvmsg(socket, &message, MSG_CMSG_CLOEXEC | MSG_PEEK);
    if (count < 0) return -1;
    if (count == 0) return -2;
    int found = -1;
    for (struct cmsghdr *header = CMSG_FIRSTHDR(&message); header;
         header = CMSG_NXTHDR(&message, header)) {
        if (header->cmsg_level != SOL_SOCKET || header->cmsg_type != SCM_RIGHTS) continue;
        int descriptors = (int)((header->cmsg_len - CMSG_LEN(0)) / sizeof(int));
        for (int index = 0; index < descriptors; index++) {
            int descriptor;
            memcpy(&descriptor, CMSG_DATA(header) + (size_t)index * sizeof(int), sizeof(int));
            if (found < 0) found = descriptor;
            else close(descriptor);
        }
    }
    if (found < 0 && message.msg_flags & MSG_CTRUNC) {
        errno = EMFILE;
        return -1;
    }
    // Consume the message; if it stayed unread, the sender would see a connection reset.
    if (recv(socket, &byte, 1, 0) < 0 || found < 0) {
        if (found >= 0) close(found);
        errno = EBADMSG;
        return -1;
    }
    return found;
}

int gd2_eventfd(void) { return eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK); }

int gd2_pidfd_open(pid_t pid) { return (int)syscall(SYS_pidfd_open, pid, 0); }

int gd2_pidfd_signal(int pidfd, int signal) {
    return (int)syscall(SYS_pidfd_send_signal, pidfd, signal, (void *)0, 0);
}

int gd2_spawn_close_from(posix_spawn_file_actions_t *actions, int first) {
    return posix_spawn_file_actions_addclosefrom_np(actions, first);
}

int gd2_own_mounts(void) {
    if (unshare(CLONE_NEWNS) != 0) return -1;
    return mount(NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL);
}

pid_t gd2_spawn_dying(const char *path, char *const arguments[]) {
    pid_t parent = getpid();
    pid_t child = fork();
    if (child != 0) return child;
    if (prctl(PR_SET_PDEATHSIG, SIGKILL) != 0 || getppid() != parent) _exit(127);
    int null = open("/dev/null", O_RDWR);
    if (null < 0) _exit(127);
    for (int descriptor = 0; descriptor < 3; descriptor++) dup2(null, descriptor);
    close_range(3, ~0U, 0);
    execv(path, arguments);
    _exit(127);
}

static int copy_name(char *to, size_t size, const char *name) {
    if (strlen(name) < size) {
        strcpy(to, name);
        return 0;
    }
    errno = ENAMETOOLONG;
    return -1;
}

// Not openat2(2): RestrictSUIDSGID= makes it fail with ENOSYS, because a filter cannot inspect its
// flags (systemd, src/shared/seccomp-util.c, seccomp_restrict_sxid). Each step here opens one name
// relative to the previous descriptor, so replacing a directory with a link cannot redirect it.
int gd2_open_directory_below(int folder, const char *path) {
    const int flags = O_RDONLY | O_DIRECTORY | O_CLOEXEC | O_NOFOLLOW;
    char names[PATH_MAX], *rest;
    if (copy_name(names, sizeof names, path) != 0) return -1;
    if (names[0] == '/') {
        errno = EXDEV;
        return -1;
    }
    int current = openat(folder, ".", flags);
    for (char *name = strtok_r(names, "/", &rest); name && current >= 0;
         name = strtok_r(NULL, "/", &rest)) {
        int is_parent = strcmp(name, "..") == 0;
        int next = is_parent ? -1 : openat(current, name, flags);
        int code = is_parent ? EXDEV : errno;
        close(current);
        current = next;
        errno = code;
    }
    return current;
}

int gd2_btrfs_make(int folder, const char *name) {
    struct btrfs_ioctl_vol_args arguments = {0};
    if (copy_name(arguments.name, sizeof arguments.name, name) != 0) return -1;
    return ioctl(folder, BTRFS_IOC_SUBVOL_CREATE, &arguments);
}

int gd2_btrfs_copy(int source, int folder, const char *name) {
    struct btrfs_ioctl_vol_args_v2 arguments = {.fd = source};
    if (copy_name(arguments.name, sizeof arguments.name, name) != 0) return -1;
    return ioctl(folder, BTRFS_IOC_SNAP_CREATE_V2, &arguments);
}

int gd2_btrfs_remove(int folder, const char *name) {
    struct btrfs_ioctl_vol_args arguments = {0};
    if (copy_name(arguments.name, sizeof arguments.name, name) != 0) return -1;
    return ioctl(folder, BTRFS_IOC_SNAP_DESTROY, &arguments);
}

int gd2_is_mounted(const char *path) {
    struct statx found;
    if (statx(AT_FDCWD, path, AT_NO_AUTOMOUNT, STATX_BASIC_STATS, &found) != 0) return -1;
    if (!(found.stx_attributes_mask & STATX_ATTR_MOUNT_ROOT)) {
        errno = ENOTSUP;
        return -1;
    }
    return (found.stx_attributes & STATX_ATTR_MOUNT_ROOT) != 0;
}

static int interface_of_ipv4(const unsigned char *address, char name[16]) {
    struct ifreq found[256];
    struct ifconf list = {.ifc_len = sizeof found, .ifc_req = found};
    int socket_fd = socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    if (socket_fd < 0) return -1;
    int result = ioctl(socket_fd, SIOCGIFCONF, &list);
    close(socket_fd);
    if (result < 0) return -1;
    for (size_t i = 0; i < list.ifc_len / sizeof *found; i++) {
        struct sockaddr_in *own = (struct sockaddr_in *)&found[i].ifr_addr;
        if (own->sin_family != AF_INET || memcmp(&own->sin_addr, address, 4) != 0) continue;
        // A label may follow the name: eth0:1.
        size_t length = strcspn(found[i].ifr_name, ":");
        memcpy(name, found[i].ifr_name, length);
        name[length] = 0;
        return 0;
    }
    errno = ENODEV;
    return -1;
}

int gd2_interface_of(const unsigned char *address, int length, char name[16]) {
    if (length == 4) return interface_of_ipv4(address, name);
    FILE *list = fopen("/proc/net/if_inet6", "re");
    if (!list) return -1;
    char wanted[33], own[33];
    for (int i = 0; i < 16; i++) snprintf(wanted + 2 * i, 3, "%02x", address[i]);
    int result = -1;
    while (result < 0 && fscanf(list, "%32s %*s %*s %*s %*s %15s", own, name) == 2)
        if (strcmp(own, wanted) == 0) result = 0;
    fclose(list);
    if (result < 0) errno = ENODEV;
    return result;
}

void gd2_timer_slack(unsigned long nanoseconds) { prctl(PR_SET_TIMERSLACK, nanoseconds, 0, 0, 0); }

int gd2_test_write(const char *directory) {
    int file = open(directory, O_TMPFILE | O_WRONLY | O_CLOEXEC, 0600);
    if (file < 0 && errno == EOPNOTSUPP) {
        char path[PATH_MAX + sizeof "/.gd2-probe"];
        snprintf(path, sizeof path, "%s/.gd2-probe", directory);
        file = open(path, O_CREAT | O_WRONLY | O_NOFOLLOW | O_CLOEXEC, 0600);
        if (file >= 0) unlink(path);
    }
    if (file < 0) return -1;
    // A file system could store zeros as a hole.
    char block[4096];
    memset(block, 0xa5, sizeof block);
    int result = write(file, block, sizeof block) < 0 ? -1 : fdatasync(file);
    int error = errno;
    close(file);
    errno = error;
    return result;
}
