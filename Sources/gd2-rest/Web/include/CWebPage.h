// Embeds the web page in gd2-rest, so that the page and the API always have the same version.
#pragma once

typedef struct {
    /// Relative to the directory Page.
    const char *_Nonnull name;
    /// NUL-terminated UTF-8.
    const unsigned char *_Nonnull text;
} gd2_web_file;

/// Returns the file with this number, or NULL after the last one. Files are in static storage.
const gd2_web_file *_Nullable gd2_web_file_at(unsigned number);
