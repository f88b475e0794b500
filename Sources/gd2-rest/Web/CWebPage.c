#include "CWebPage.h"

// #embed is part of C23. Clang also supports it in earlier modes, with this warning.
#pragma clang diagnostic ignored "-Wc23-extensions"

#define TEXT (const unsigned char[])

// Lists every file in Page, which `make lint` checks.
static const gd2_web_file files[] = {
    {"activity/activity.js", TEXT {
#embed "Page/activity/activity.js"
    , 0}},
    {"activity/event-texts.js", TEXT {
#embed "Page/activity/event-texts.js"
    , 0}},
    {"activity/events.js", TEXT {
#embed "Page/activity/events.js"
    , 0}},
    {"activity/feeds.js", TEXT {
#embed "Page/activity/feeds.js"
    , 0}},
    {"activity/sentences.js", TEXT {
#embed "Page/activity/sentences.js"
    , 0}},
    {"app.js", TEXT {
#embed "Page/app.js"
    , 0}},
    {"backups/backups.js", TEXT {
#embed "Page/backups/backups.js"
    , 0}},
    {"backups/changes.js", TEXT {
#embed "Page/backups/changes.js"
    , 0}},
    {"backups/schedule.js", TEXT {
#embed "Page/backups/schedule.js"
    , 0}},
    {"backups/tables.js", TEXT {
#embed "Page/backups/tables.js"
    , 0}},
    {"frame/frame.js", TEXT {
#embed "Page/frame/frame.js"
    , 0}},
    {"frame/sign-in.js", TEXT {
#embed "Page/frame/sign-in.js"
    , 0}},
    {"icon.svg", TEXT {
#embed "Page/icon.svg"
    , 0}},
    {"index.html", TEXT {
#embed "Page/index.html"
    , 0}},
    {"lib/api.js", TEXT {
#embed "Page/lib/api.js"
    , 0}},
    {"lib/dom.js", TEXT {
#embed "Page/lib/dom.js"
    , 0}},
    {"lib/format.js", TEXT {
#embed "Page/lib/format.js"
    , 0}},
    {"lib/input.js", TEXT {
#embed "Page/lib/input.js"
    , 0}},
    {"lib/resources.js", TEXT {
#embed "Page/lib/resources.js"
    , 0}},
    {"lib/router.js", TEXT {
#embed "Page/lib/router.js"
    , 0}},
    {"lib/session.js", TEXT {
#embed "Page/lib/session.js"
    , 0}},
    {"nodes/changes.js", TEXT {
#embed "Page/nodes/changes.js"
    , 0}},
    {"nodes/device-changes.js", TEXT {
#embed "Page/nodes/device-changes.js"
    , 0}},
    {"nodes/devices.js", TEXT {
#embed "Page/nodes/devices.js"
    , 0}},
    {"nodes/disks.js", TEXT {
#embed "Page/nodes/disks.js"
    , 0}},
    {"nodes/gateways.js", TEXT {
#embed "Page/nodes/gateways.js"
    , 0}},
    {"nodes/list.js", TEXT {
#embed "Page/nodes/list.js"
    , 0}},
    {"nodes/node.js", TEXT {
#embed "Page/nodes/node.js"
    , 0}},
    {"nodes/state.js", TEXT {
#embed "Page/nodes/state.js"
    , 0}},
    {"nodes/what-if.js", TEXT {
#embed "Page/nodes/what-if.js"
    , 0}},
    {"overview/fixes.js", TEXT {
#embed "Page/overview/fixes.js"
    , 0}},
    {"overview/overview.js", TEXT {
#embed "Page/overview/overview.js"
    , 0}},
    {"overview/problems.js", TEXT {
#embed "Page/overview/problems.js"
    , 0}},
    {"style/base.css", TEXT {
#embed "Page/style/base.css"
    , 0}},
    {"style/dialog.css", TEXT {
#embed "Page/style/dialog.css"
    , 0}},
    {"style/frame.css", TEXT {
#embed "Page/style/frame.css"
    , 0}},
    {"style/views.css", TEXT {
#embed "Page/style/views.css"
    , 0}},
    {"style/widgets.css", TEXT {
#embed "Page/style/widgets.css"
    , 0}},
    {"trash/trash.js", TEXT {
#embed "Page/trash/trash.js"
    , 0}},
    {"users/users.js", TEXT {
#embed "Page/users/users.js"
    , 0}},
    {"volumes/brick-fields.js", TEXT {
#embed "Page/volumes/brick-fields.js"
    , 0}},
    {"volumes/bricks.js", TEXT {
#embed "Page/volumes/bricks.js"
    , 0}},
    {"volumes/changes.js", TEXT {
#embed "Page/volumes/changes.js"
    , 0}},
    {"volumes/create.js", TEXT {
#embed "Page/volumes/create.js"
    , 0}},
    {"volumes/health.js", TEXT {
#embed "Page/volumes/health.js"
    , 0}},
    {"volumes/list.js", TEXT {
#embed "Page/volumes/list.js"
    , 0}},
    {"volumes/picture.js", TEXT {
#embed "Page/volumes/picture.js"
    , 0}},
    {"volumes/tabs/backups.js", TEXT {
#embed "Page/volumes/tabs/backups.js"
    , 0}},
    {"volumes/tabs/clients.js", TEXT {
#embed "Page/volumes/tabs/clients.js"
    , 0}},
    {"volumes/tabs/exports.js", TEXT {
#embed "Page/volumes/tabs/exports.js"
    , 0}},
    {"volumes/tabs/geo-replication.js", TEXT {
#embed "Page/volumes/tabs/geo-replication.js"
    , 0}},
    {"volumes/tabs/heal.js", TEXT {
#embed "Page/volumes/tabs/heal.js"
    , 0}},
    {"volumes/tabs/options.js", TEXT {
#embed "Page/volumes/tabs/options.js"
    , 0}},
    {"volumes/tabs/quota.js", TEXT {
#embed "Page/volumes/tabs/quota.js"
    , 0}},
    {"volumes/tabs/snapshots.js", TEXT {
#embed "Page/volumes/tabs/snapshots.js"
    , 0}},
    {"volumes/tabs/summary.js", TEXT {
#embed "Page/volumes/tabs/summary.js"
    , 0}},
    {"volumes/volume.js", TEXT {
#embed "Page/volumes/volume.js"
    , 0}},
    {"widgets/basics.js", TEXT {
#embed "Page/widgets/basics.js"
    , 0}},
    {"widgets/change.js", TEXT {
#embed "Page/widgets/change.js"
    , 0}},
    {"widgets/charts.js", TEXT {
#embed "Page/widgets/charts.js"
    , 0}},
    {"widgets/dependents.js", TEXT {
#embed "Page/widgets/dependents.js"
    , 0}},
    {"widgets/dialog.js", TEXT {
#embed "Page/widgets/dialog.js"
    , 0}},
    {"widgets/fields.js", TEXT {
#embed "Page/widgets/fields.js"
    , 0}},
    {"widgets/icons.js", TEXT {
#embed "Page/widgets/icons.js"
    , 0}},
    {"widgets/table.js", TEXT {
#embed "Page/widgets/table.js"
    , 0}},
    {"dygraph.js", TEXT {
#if __has_embed("dygraph.min.js")
#embed "dygraph.min.js"
#elif __has_embed("/usr/share/javascript/dygraphs/dygraph.min.js")
#embed "/usr/share/javascript/dygraphs/dygraph.min.js"
#else
#error "install libjs-dygraphs, or copy dygraph.min.js and LICENSE.txt of dygraphs 2.2 to this directory"
#endif
    , 0}},
};

const gd2_web_file *gd2_web_file_at(unsigned number) {
    return number < sizeof files / sizeof *files ? &files[number] : 0;
}
