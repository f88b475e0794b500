// The socket calls of gd2-links. Addresses have 16 bytes, and IPv4 addresses are mapped (RFC 4291).
#pragma once
#include <openssl/err.h>
#include <openssl/ssl.h>
#include <stdbool.h>
#include <stdint.h>

struct gd2_tcp_socket {
    uint8_t local[16], remote[16];
    uint16_t local_port, remote_port;
    uint32_t inode;
    /// The time since data or an acknowledgement arrived.
    uint32_t idle_ms;
    bool listens;
};

/// Lists the established and listening TCP sockets (sock_diag(7)). Returns their number, which may
/// exceed `capacity`, or -1 with errno.
int gd2_tcp_sockets(struct gd2_tcp_socket *sockets, int capacity);
/// Sends a SYN. Returns a socket that becomes writable at the response, or -1 with errno. Closing
/// it promptly resets the handshake, so the listening program never gets a connection.
int gd2_tcp_probe(const uint8_t *address, uint16_t port);
/// Resets a connection of another process and discards its unsent data (pidfd_getfd(2), Linux 5.6).
/// 0, or -1 with errno: ESTALE if `descriptor` is no longer the socket `inode`.
int gd2_tcp_reset(int pid, int descriptor, uint32_t inode);
/// These return a blocking socket on which each call times out, or -1 with errno.
int gd2_tcp_connect(const uint8_t *address, uint16_t port, int timeout_ms);
int gd2_unix_connect(const char *path, int timeout_ms);
/// Stores up to `capacity` addresses of a host. Returns their number, or -1.
int gd2_resolve(const char *host, uint8_t *addresses, int capacity);
