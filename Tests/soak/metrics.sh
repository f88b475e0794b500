# Prometheus scrapes every second for ten minutes, and memory stays flat.
SCRAPE_SECONDS=600
. Tests/e2e/metrics.sh
