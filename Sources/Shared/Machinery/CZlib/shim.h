#pragma once
#include <zlib.h>

// Compresses `input` as gzip. Returns the size of `output`, or 0 if it is full or memory runs out.
// In C, because a release build confuses z_stream's members with those in gRPC's own zlib module.
static inline unsigned gd2_gzip(
    const unsigned char *input, unsigned count, unsigned char *output, unsigned room) {
    z_stream stream = {
        .next_in = (Bytef *)input, .avail_in = count, .next_out = output, .avail_out = room};
    // zlib.h, deflateInit2: 16 more window bits select gzip's header.
    if (deflateInit2(&stream, Z_BEST_SPEED, Z_DEFLATED, MAX_WBITS + 16, 8, Z_DEFAULT_STRATEGY))
        return 0;
    int status = deflate(&stream, Z_FINISH);
    deflateEnd(&stream);
    return status == Z_STREAM_END ? room - stream.avail_out : 0;
}
