# Opens 10,000 connections with random or mutated input, and 5,000 idle connections, to the running daemons.
# Runs alone: it measures memory and CPU time.
COUNT=${COUNT:-10000} IDLE=${IDLE:-5000}
. Tests/e2e/hostile.sh
