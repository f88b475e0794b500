# A replica 3 volume with 1,000 directories grows, rebalances and shrinks under a client, ROUNDS times (3).
# A round takes about five minutes on two cores, so more rounds need a higher LIMIT.
for round in $(seq "${ROUNDS:-3}"); do
    echo "round $round"
    DIRECTORIES=1000 CASES='^replica$' Tests/e2e/run Tests/e2e/directories.sh || exit 1
done
