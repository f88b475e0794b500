#include "CWebPage.h"

// #embed is part of C23. Clang also supports it in earlier modes, with this warning.
#pragma clang diagnostic ignored "-Wc23-extensions"

#define TEXT (const unsigned char[])

// Lists every file in Page, which `make lint` checks.
static const gd2_web_file files[] = {
    {"api.js", TEXT {
#embed "Page/api.js"
    , 0}},
    {"app.js", TEXT {
#embed "Page/app.js"
    , 0}},
    {"change.js", TEXT {
#embed "Page/change.js"
    , 0}},
    {"cluster.js", TEXT {
#embed "Page/cluster.js"
    , 0}},
    {"dom.js", TEXT {
#embed "Page/dom.js"
    , 0}},
    {"index.html", TEXT {
#embed "Page/index.html"
    , 0}},
    {"style.css", TEXT {
#embed "Page/style.css"
    , 0}},
    {"volume.js", TEXT {
#embed "Page/volume.js"
    , 0}},
    {"dygraph.js", TEXT {
#if __has_embed("dygraph.min.js")
#embed "dygraph.min.js"
#elif __has_embed("/usr/share/javascript/dygraphs/dygraph.min.js")
#embed "/usr/share/javascript/dygraphs/dygraph.min.js"
#else
#error "install libjs-dygraphs, or copy dygraph.min.js from dygraphs 2.2 to Sources/gd2-rest/Web"
#endif
    , 0}},
};

const gd2_web_file *gd2_web_file_at(unsigned number) {
    return number < sizeof files / sizeof *files ? &files[number] : 0;
}
