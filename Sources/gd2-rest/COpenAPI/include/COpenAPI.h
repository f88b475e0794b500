// Embeds the OpenAPI document in gd2-rest.
#pragma once

/// Returns the contents of docs/openapi.json as NUL-terminated UTF-8 in static storage.
const char *_Nonnull gd2_openapi(void);
