# A webhook's receiver and a stream's reader are away for ten minutes, and miss no event.
GAP_SECONDS=600
. Tests/e2e/webhooks.sh
