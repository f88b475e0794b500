# A webhook receiver and a stream reader are disconnected for ten minutes, and miss no events.
GAP_SECONDS=600
. Tests/e2e/webhooks.sh
