#include "COpenAPI.h"

// #embed is part of C23. Clang also supports it in earlier modes, with this warning.
#pragma clang diagnostic ignored "-Wc23-extensions"

// The elements are unsigned because #embed yields values from 0 to 255.
static const unsigned char document[] = {
#embed "../../../docs/openapi.json" suffix(,)
    0};

const char *gd2_openapi(void) { return (const char *)document; }
