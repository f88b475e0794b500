#pragma once
#include <openssl/err.h>
#include <openssl/ssl.h>
#include <openssl/x509_vfy.h>

/* Wraps OpenSSL macros, which Swift cannot call. */
static inline void gd2_tls_configure(SSL_CTX *context) {
    SSL_CTX_set_min_proto_version(context, TLS1_2_VERSION);
    SSL_CTX_set_options(context, SSL_OP_NO_TICKET | SSL_OP_NO_RENEGOTIATION | SSL_OP_NO_COMPRESSION);
    SSL_CTX_set_session_cache_mode(context, SSL_SESS_CACHE_OFF);
    SSL_CTX_set_num_tickets(context, 0);
}

static inline int gd2_tls_is_named(SSL *ssl, int *alert, void *unused) {
    const unsigned char *bytes;
    size_t count;
    int *is_named = (int *)SSL_get_app_data(ssl);
    (void)alert;
    (void)unused;
    *is_named = SSL_client_hello_get0_ext(ssl, TLSEXT_TYPE_server_name, &bytes, &count) == 1 ||
                SSL_client_hello_get0_ext(ssl, TLSEXT_TYPE_application_layer_protocol_negotiation, &bytes, &count) == 1;
    return SSL_CLIENT_HELLO_RETRY; /* Only inspect the hello; do not continue the handshake. */
}

static inline void gd2_tls_peek_only(SSL_CTX *context) {
    SSL_CTX_set_client_hello_cb(context, gd2_tls_is_named, NULL);
}

/* Needs a context set up by gd2_tls_peek_only. Returns 1 for a ClientHello with SNI or ALPN, or for
   data that is not a ClientHello; 0 for a ClientHello with neither; -1 if more bytes are needed. */
static inline int gd2_tls_hello(SSL_CTX *context, const void *bytes, int count) {
    int is_named = 1;
    int result = 1;
    SSL *ssl = SSL_new(context);
    BIO *input = BIO_new(BIO_s_mem()), *output = BIO_new(BIO_s_mem());
    if (ssl == NULL || input == NULL || output == NULL) {
        SSL_free(ssl);
        BIO_free(input);
        BIO_free(output);
        return 1;
    }
    SSL_set_bio(ssl, input, output);
    SSL_set_app_data(ssl, &is_named);
    BIO_write(input, bytes, count);
    ERR_clear_error();
    switch (SSL_get_error(ssl, SSL_accept(ssl))) {
    case SSL_ERROR_WANT_CLIENT_HELLO_CB: result = is_named; break;
    case SSL_ERROR_WANT_READ: result = -1; break;
    }
    ERR_clear_error();
    SSL_free(ssl);
    return result;
}
