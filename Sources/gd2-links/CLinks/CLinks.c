#include "CLinks.h"

#include <errno.h>
#include <netdb.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <sys/un.h>
#include <unistd.h>

#include <linux/inet_diag.h>
#include <linux/rtnetlink.h>
#include <linux/sock_diag.h>

static const uint8_t mapped[12] = {[10] = 0xff, [11] = 0xff};

/// Closes `descriptor` without changing errno, and returns `result`.
static int closing(int descriptor, int result) {
    int saved = errno;
    close(descriptor);
    errno = saved;
    return result;
}

static void copy_address(uint8_t *to, int family, const void *from) {
    size_t prefix = family == AF_INET ? sizeof mapped : 0;
    memcpy(to, mapped, prefix);
    memcpy(to + prefix, from, 16 - prefix);
}

static struct gd2_tcp_socket decode(struct nlmsghdr *header) {
    struct inet_diag_msg *message = NLMSG_DATA(header);
    struct gd2_tcp_socket found = {
        .local_port = ntohs(message->id.idiag_sport),
        .remote_port = ntohs(message->id.idiag_dport),
        .inode = message->idiag_inode,
        .listens = message->idiag_state == TCP_LISTEN,
    };
    copy_address(found.local, message->idiag_family, message->id.idiag_src);
    copy_address(found.remote, message->idiag_family, message->id.idiag_dst);
    int left = header->nlmsg_len - NLMSG_LENGTH(sizeof *message);
    for (struct rtattr *at = (void *)(message + 1); RTA_OK(at, left); at = RTA_NEXT(at, left)) {
        if (at->rta_type != INET_DIAG_INFO) continue;
        struct tcp_info info = {0};
        memcpy(&info, RTA_DATA(at), RTA_PAYLOAD(at) < sizeof info ? RTA_PAYLOAD(at) : sizeof info);
        uint32_t ack = info.tcpi_last_ack_recv, data = info.tcpi_last_data_recv;
        found.idle_ms = ack < data ? ack : data;
    }
    return found;
}

static int dump(int link, int family, struct gd2_tcp_socket *sockets, int capacity, int count) {
    struct {
        struct nlmsghdr header;
        struct inet_diag_req_v2 query;
    } request = {
        {.nlmsg_len = sizeof request, .nlmsg_type = SOCK_DIAG_BY_FAMILY,
         .nlmsg_flags = NLM_F_REQUEST | NLM_F_DUMP},
        {.sdiag_family = family, .sdiag_protocol = IPPROTO_TCP,
         .idiag_ext = 1 << (INET_DIAG_INFO - 1),
         .idiag_states = 1 << TCP_ESTABLISHED | 1 << TCP_LISTEN},
    };
    if (send(link, &request, sizeof request, 0) < 0) return -1;
    for (;;) {
        _Alignas(struct nlmsghdr) char buffer[32768];
        ssize_t left = recv(link, buffer, sizeof buffer, MSG_DONTWAIT);
        if (left < 0) return -1;
        for (struct nlmsghdr *at = (void *)buffer; NLMSG_OK(at, left); at = NLMSG_NEXT(at, left)) {
            if (at->nlmsg_type == NLMSG_DONE || at->nlmsg_type == NLMSG_ERROR) {
                errno = -*(int *)NLMSG_DATA(at);
                return errno > 0 ? -1 : count;
            }
            if (count < capacity) sockets[count] = decode(at);
            count++;
        }
    }
}

int gd2_tcp_sockets(struct gd2_tcp_socket *sockets, int capacity) {
    int link = socket(AF_NETLINK, SOCK_DGRAM | SOCK_CLOEXEC, NETLINK_SOCK_DIAG);
    if (link < 0) return -1;
    int count = dump(link, AF_INET, sockets, capacity, 0);
    return closing(link, count < 0 ? -1 : dump(link, AF_INET6, sockets, capacity, count));
}

union endpoint {
    struct sockaddr any;
    struct sockaddr_in v4;
    struct sockaddr_in6 v6;
};

static union endpoint endpoint(const uint8_t *address, uint16_t port) {
    union endpoint to = {.v6 = {.sin6_family = AF_INET6, .sin6_port = htons(port)}};
    if (memcmp(address, mapped, sizeof mapped) == 0) {
        to.v4.sin_family = AF_INET;
        memcpy(&to.v4.sin_addr, address + sizeof mapped, 4);
    } else {
        memcpy(&to.v6.sin6_addr, address, 16);
    }
    return to;
}

int gd2_tcp_probe(const uint8_t *address, uint16_t port) {
    union endpoint to = endpoint(address, port);
    int probe = socket(to.any.sa_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    if (probe < 0) return -1;
    // On a connecting socket, TCP_DEFER_ACCEPT delays the last ACK of the handshake.
    setsockopt(probe, IPPROTO_TCP, TCP_DEFER_ACCEPT, &(int){1}, sizeof(int));
    setsockopt(probe, SOL_SOCKET, SO_LINGER, &(struct linger){1, 0}, sizeof(struct linger));
    if (connect(probe, &to.any, sizeof to) < 0 && errno != EINPROGRESS) return closing(probe, -1);
    return probe;
}

int gd2_tcp_reset(int pid, int descriptor, uint32_t inode) {
    int process = syscall(SYS_pidfd_open, pid, 0);
    if (process < 0) return -1;
    int copy = closing(process, syscall(SYS_pidfd_getfd, process, descriptor, 0));
    if (copy < 0) return -1;
    struct stat status;
    if (fstat(copy, &status) < 0 || !S_ISSOCK(status.st_mode) || status.st_ino != inode) {
        errno = ESTALE;
        return closing(copy, -1);
    }
    // After shutdown(2), the kernel would still deliver old writes if the host came back.
    struct sockaddr none = {.sa_family = AF_UNSPEC};
    return closing(copy, connect(copy, &none, sizeof none));
}

static int connect_within(const struct sockaddr *to, socklen_t size, int timeout_ms) {
    int stream = socket(to->sa_family, SOCK_STREAM | SOCK_CLOEXEC, 0);
    if (stream < 0) return -1;
    struct timeval timeout = {timeout_ms / 1000, timeout_ms % 1000 * 1000};
    setsockopt(stream, SOL_SOCKET, SO_SNDTIMEO, &timeout, sizeof timeout);
    setsockopt(stream, SOL_SOCKET, SO_RCVTIMEO, &timeout, sizeof timeout);
    return connect(stream, to, size) < 0 ? closing(stream, -1) : stream;
}

int gd2_tcp_connect(const uint8_t *address, uint16_t port, int timeout_ms) {
    union endpoint to = endpoint(address, port);
    return connect_within(&to.any, sizeof to, timeout_ms);
}

int gd2_unix_connect(const char *path, int timeout_ms) {
    struct sockaddr_un to = {.sun_family = AF_UNIX};
    strncpy(to.sun_path, path, sizeof to.sun_path - 1);
    return connect_within((struct sockaddr *)&to, sizeof to, timeout_ms);
}

int gd2_resolve(const char *host, uint8_t *addresses, int capacity) {
    struct addrinfo *all, hints = {.ai_socktype = SOCK_STREAM};
    if (getaddrinfo(host, NULL, &hints, &all) != 0) return -1;
    int count = 0;
    for (struct addrinfo *at = all; at && count < capacity; at = at->ai_next) {
        union endpoint *found = (void *)at->ai_addr;
        void *bytes = at->ai_family == AF_INET ? (void *)&found->v4.sin_addr : &found->v6.sin6_addr;
        copy_address(addresses + 16 * count++, at->ai_family, bytes);
    }
    freeaddrinfo(all);
    return count;
}
